# The reference cluster: two nodes with HAProxy, and a client that asks them without a pause.
#   ./package.sh --deb
#   docker compose -f docker/compose.yml up --build
# Dashboard: http://127.0.0.1:8080 (s1) and http://127.0.0.1:8081 (s2). The token:
#   docker compose -f docker/compose.yml exec s1 cat /keys/api-token
# Let s1 die: docker compose -f docker/compose.yml kill s1
x-node: &node
  image: ha-appliance
  environment:
    HA_NODES: s1 s2
    HA_ADDRESS: 10.77.0.100/24
    HA_SERVICE: haproxy
  # NET_ADMIN, NET_RAW: take an address, and tell the neighbours. SYS_NICE, IPC_LOCK: heartbeats on a busy machine. The others:
  # start API, dashboard and HAProxy as users of their own, and end them.
  cap_drop: [ALL]
  cap_add: [NET_ADMIN, NET_RAW, SYS_NICE, IPC_LOCK, CHOWN, DAC_OVERRIDE, FOWNER, KILL, NET_BIND_SERVICE, SETGID, SETUID,
    SETPCAP, SYS_CHROOT]
  volumes: ["keys:/keys"]
  stop_grace_period: 3m

services:
  s1:
    <<: *node
    # Only one service builds the image: two builds that export the same tag at once collide.
    build:
      context: ..
      dockerfile: docker/Dockerfile
    hostname: s1
    ports: ["127.0.0.1:8080:8080"]
  s2:
    <<: *node
    pull_policy: never
    hostname: s2
    ports: ["127.0.0.1:8081:8080"]
  client:
    image: ha-appliance
    pull_policy: never
    depends_on: [s1, s2]
    entrypoint: [bash, -c, "while :; do curl -sS -m 1 http://10.77.0.100/ 2>&1 || true; sleep 1; done"]
    cap_drop: [ALL]

volumes:
  keys:

# The virtual address is in this network, and beyond those that containers get.
networks:
  default:
    ipam: { config: [{ subnet: 10.77.0.0/24, ip_range: 10.77.0.0/26 }] }
