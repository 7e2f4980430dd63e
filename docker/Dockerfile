# A node of a cluster in a container: agent, API, dashboard, and HAProxy as the service.
#   ./package.sh --deb && docker compose -f docker/compose.yml up --build
ARG BASE=debian:12-slim
FROM ${BASE}
# procps, lsb-base: Debian's init script of HAProxy asks ps whether it runs.
RUN --mount=type=bind,source=artifacts/packages,target=/packages apt-get update \
    && apt-get install -y --no-install-recommends /packages/ha-appliance_*.deb \
        haproxy lego lsb-base nftables procps curl \
    && rm -rf /var/lib/apt/lists/*
COPY docker/haproxy.cfg /etc/haproxy/haproxy.cfg
COPY --chmod=755 docker/node /usr/share/ha-appliance/node
ENTRYPOINT ["/usr/share/ha-appliance/node"]
