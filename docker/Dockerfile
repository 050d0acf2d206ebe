# The images of tracker and peer. For any Docker: no BuildKit is needed.
#
#   docker build -f docker/Dockerfile --target tracker -t fileswarm-tracker .
#   docker build -f docker/Dockerfile --target peer    -t fileswarm-peer    .
#
# BUILD_IMAGE has Maven and a JDK 25. RUNTIME_IMAGE has Java 25 (a JRE will do) and bash.
ARG BUILD_IMAGE=maven:3-eclipse-temurin-25
ARG RUNTIME_IMAGE=eclipse-temurin:25-jre

FROM ${BUILD_IMAGE} AS build
ARG MAVEN_OPTIONS=""
WORKDIR /src
COPY pom.xml ./
COPY tracker-service tracker-service
COPY peer-agent peer-agent
RUN for module in tracker-service peer-agent; do \
        mvn -B -ntp -q ${MAVEN_OPTIONS} -DskipTests -f "$module/pom.xml" package || exit 1; \
    done

# Everything where the launcher looks for it, with the start-up caches: they are made by the Java that will use them, and know
# the jars by path, size and time.
FROM ${RUNTIME_IMAGE} AS trained
WORKDIR /opt/fileswarm
COPY fileswarm ./
COPY --from=build /src/tracker-service/target/fileswarm-tracker.jar tracker-service/target/
COPY --from=build /src/peer-agent/target/fileswarm-agent.jar peer-agent/target/
COPY --from=build /src/peer-agent/target/lib peer-agent/target/lib
RUN touch tracker-service/target/fileswarm-tracker.jar.original peer-agent/target/fileswarm-agent.jar && \
    FILESWARM_NO_BUILD=1 ./fileswarm train && \
    test -s tracker-service/target/fileswarm-tracker.aot && test -s peer-agent/target/fileswarm-agent.aot && \
    test -s peer-agent/target/fileswarm-daemon.aot && \
    mkdir -m 700 /data

# Layers from what changes least to what changes most: libraries, then the program, then its cache. Boot's own extraction
# divides the tracker in the same way: dependencies in lib, the application in the jar.
FROM ${RUNTIME_IMAGE} AS tracker
ENV FILESWARM_NO_BUILD=1 FILESWARM_HOME=/data
COPY --from=trained --chown=10001:10001 /data /data
COPY docker/health /opt/fileswarm/health
COPY --from=trained /opt/fileswarm/tracker-service/target/fileswarm-tracker/lib /opt/fileswarm/tracker-service/target/fileswarm-tracker/lib
COPY --from=trained /opt/fileswarm/fileswarm /opt/fileswarm/
COPY --from=trained /opt/fileswarm/tracker-service/target/fileswarm-tracker/fileswarm-tracker.jar /opt/fileswarm/tracker-service/target/fileswarm-tracker/
COPY --from=trained /opt/fileswarm/tracker-service/target/fileswarm-tracker.aot /opt/fileswarm/tracker-service/target/
USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 8420 8421
HEALTHCHECK --interval=5s --timeout=4s --start-period=60s --retries=3 CMD ["/opt/fileswarm/health", "tracker"]
ENTRYPOINT ["/opt/fileswarm/fileswarm", "tracker"]
CMD ["--bind", "0.0.0.0", "--data", "/data/tracker"]

FROM ${RUNTIME_IMAGE} AS peer
ENV FILESWARM_NO_BUILD=1 FILESWARM_HOME=/data PATH=/opt/fileswarm:$PATH
COPY --from=trained --chown=10001:10001 /data /data
COPY docker/health /opt/fileswarm/health
COPY --from=trained /opt/fileswarm/peer-agent/target/lib /opt/fileswarm/peer-agent/target/lib
COPY --from=trained /opt/fileswarm/fileswarm /opt/fileswarm/
COPY --from=trained /opt/fileswarm/peer-agent/target/fileswarm-agent.jar /opt/fileswarm/peer-agent/target/
COPY --from=trained /opt/fileswarm/peer-agent/target/*.aot /opt/fileswarm/peer-agent/target/
USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 7000
HEALTHCHECK --interval=5s --timeout=4s --start-period=60s --retries=3 CMD ["/opt/fileswarm/health", "peer"]
ENTRYPOINT ["/opt/fileswarm/fileswarm"]
CMD ["peer", "--port-range", "7000-7000"]
