# The images of the tracker and the peer, made from the packages. BuildKit is not needed.
#
#   docker build -f docker/Dockerfile --target tracker -t fileswarm-tracker .
#   docker build -f docker/Dockerfile --target peer    -t fileswarm-peer    .
#
# BUILD_IMAGE has Maven and a JDK 25. RUNTIME_IMAGE needs glibc and bash, but no Java.
ARG BUILD_IMAGE=maven:3.10-eclipse-temurin-25
ARG RUNTIME_IMAGE=debian:stable-slim

FROM ${BUILD_IMAGE} AS build
ARG MAVEN_OPTIONS=""
WORKDIR /src
COPY . .
RUN mkdir .mvn /out /out/full /out/agent && \
    for option in ${MAVEN_OPTIONS}; do echo "$option"; done >.mvn/maven.config && \
    ./fileswarm package full agent && \
    tar -xzf dist/fileswarm-[0-9]*.tar.gz --strip-components=1 -C /out/full && \
    tar -xzf dist/fileswarm-agent-*.tar.gz --strip-components=1 -C /out/agent

FROM ${RUNTIME_IMAGE} AS base
# Hooks run in the agent's image, and most call a server.
RUN command -v curl || ! command -v apt-get || \
    { apt-get update && apt-get install -y --no-install-recommends curl ca-certificates && rm -rf /var/lib/apt/lists/*; }
ENV FILESWARM_NO_TRAIN=1 FILESWARM_HOME=/data PATH=/opt/fileswarm/bin:$PATH
# Any UID can enter /data, the working folder. The keys in it have modes of their own.
RUN install -d -m 711 -o 10001 -g 10001 /data
# A volume takes the owner of its mount point, and guests cannot upload into the home.
RUN install -d -o 10001 -g 10001 /srv/uploads
COPY docker/health /opt/fileswarm/health
USER 10001:10001
WORKDIR /data
VOLUME /data

FROM base AS tracker
COPY --from=build /out/full /opt/fileswarm
# The management port, 8421, needs no token and stays on loopback unless --management-bind opens it.
EXPOSE 8420
HEALTHCHECK --interval=5s --timeout=4s --start-period=180s --retries=3 CMD ["/opt/fileswarm/health", "tracker"]
ENTRYPOINT ["/opt/fileswarm/bin/fileswarm", "tracker"]
CMD ["--bind", "0.0.0.0", "--data", "/data/tracker"]

FROM base AS peer
COPY --from=build /out/agent /opt/fileswarm
EXPOSE 7000/tcp 7000/udp
HEALTHCHECK --interval=5s --timeout=4s --start-period=180s --retries=3 CMD ["/opt/fileswarm/health", "peer"]
ENTRYPOINT ["/opt/fileswarm/bin/fileswarm"]
CMD ["peer", "--port-range", "7000-7000"]
