http:
  routers:
    plain: { rule: Host(`site.example.test`), entryPoints: [plain], service: site }
    secure: { rule: Host(`site.example.test`), entryPoints: [secure], service: site, tls: {} }
  services:
    site:
      loadBalancer:
        servers: [{ url: "http://192.168.1.11:8000" }]
tls:
  certificates: [{ certFile: /etc/haproxy/site.pem, keyFile: /etc/haproxy/site.pem }]
