# Traefik's defaults with an access log.
global: { checkNewVersion: false, sendAnonymousUsage: false }
entryPoints:
  plain: { address: ":8380" }
  secure: { address: ":8381" }
accessLog: { filePath: /var/log/bench-traefik.log }
providers:
  file: { filename: /run/lab/proxies/traefik-site.yml }
