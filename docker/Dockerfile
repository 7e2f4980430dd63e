# The image of the demo's containers, built from source for this machine's architecture. See docker/README.md.
ARG BASE=docker.io/library/debian:12-slim
ARG SDK=mcr.microsoft.com/dotnet/sdk:11.0

FROM ${SDK} AS sdk

# The SDK's image is Ubuntu, and native code that is linked there may need a newer glibc than Debian has.
FROM ${BASE} AS build
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        binutils ca-certificates gcc git '^libicu[0-9]+$' lowdown man-db zlib1g-dev
COPY --from=sdk /usr/share/dotnet /usr/share/dotnet
ENV DOTNET_ROOT=/usr/share/dotnet
WORKDIR /src
COPY . .
# Only /out is kept, so that each build does not leave gigabytes in the cache.
RUN PATH="$DOTNET_ROOT:$PATH" PACKAGE_COMPRESSION=none ./package.sh --deb \
    && mkdir /out \
    && mv artifacts/packages/*.deb /out/ \
    && mv artifacts/publish/Ha.Lab/release /out/ha-lab \
    && rm -rf artifacts /root/.nuget /root/.local

FROM ${BASE}
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        ca-certificates curl haproxy iproute2 lego nftables openssl procps \
    && rm -rf /var/lib/apt/lists/*
RUN --mount=type=bind,from=build,source=/out,target=/out dpkg --install /out/ha-appliance_*.deb
COPY --from=build /out/ha-lab /opt/demo/ha-lab
COPY --chmod=755 docker/common.sh docker/gateway docker/node /opt/demo/
ENV HA_API_TOKEN_FILE=/etc/ha-appliance/api-token
CMD ["/opt/demo/node"]
