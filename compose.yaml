# The demo cluster in containers: `docker compose up` builds it from source, and prints where to sign in.
# See docker/README.md.
name: ha-appliance

x-node: &node
  image: ha-appliance
  pull_policy: never
  # NET_ADMIN, NET_RAW: add and announce the virtual IP. SYS_NICE, IPC_LOCK: send heartbeats on time under load.
  # The others: run the API, the dashboard and HAProxy as their own users.
  cap_drop: [ALL]
  cap_add: [NET_ADMIN, NET_RAW, SYS_NICE, IPC_LOCK, CHOWN, DAC_OVERRIDE, FOWNER, KILL, NET_BIND_SERVICE, SETGID, SETUID,
    SETPCAP, SYS_CHROOT]
  # A node must not route, and draining uses accept_local. /proc/sys is read-only inside a container.
  sysctls:
    - net.ipv4.ip_forward=0
    - net.ipv4.conf.default.accept_local=1
  # As after a boot, a restarted node must find no old sockets and PID files.
  tmpfs: ["/run:mode=755"]
  stop_grace_period: 1m
  # The nodes' logs would scroll the token off the screen.
  attach: false

services:
  s1:
    <<: *node
    # Only one service builds the image: two builds that export the same tag at once collide.
    build:
      context: .
      dockerfile: docker/Dockerfile
    pull_policy: build
    hostname: s1
    volumes: ["shared:/etc/ha-appliance", "s1-ha:/etc/ha.d", "s1-haproxy:/etc/haproxy", "s1-state:/var/lib"]
  s2:
    <<: *node
    hostname: s2
    volumes: ["shared:/etc/ha-appliance", "s2-ha:/etc/ha.d", "s2-haproxy:/etc/haproxy", "s2-state:/var/lib"]
  # The backend servers and the clients. It also publishes the ports, so that they outlive either node.
  gateway:
    image: ha-appliance
    pull_policy: never
    command: [/opt/demo/gateway]
    hostname: gateway
    cap_drop: [ALL]
    cap_add: [NET_ADMIN, NET_BIND_SERVICE]
    volumes: ["shared:/etc/ha-appliance:ro"]
    environment:
      HA_DASHBOARD_PORT: "${HA_DASHBOARD_PORT:-8080}"
      HA_API_PORT: "${HA_API_PORT:-8443}"
      HA_SITE_PORT: "${HA_SITE_PORT:-8088}"
    ports:
      - "127.0.0.1:${HA_DASHBOARD_PORT:-8080}:8080"
      - "127.0.0.1:${HA_API_PORT:-8443}:8443"
      - "127.0.0.1:${HA_SITE_PORT:-8088}:8088"

volumes:
  shared:
  s1-ha:
  s1-haproxy:
  s1-state:
  s2-ha:
  s2-haproxy:
  s2-state:

# The range keeps the engine off the fixed addresses of docker/common.sh.
networks:
  default:
    ipam: { config: [{ subnet: 10.77.1.0/24, gateway: 10.77.1.1, ip_range: 10.77.1.128/26 }] }
