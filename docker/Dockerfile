# syntax=docker/dockerfile:1
# Build from the repository root: docker build -f docker/Dockerfile -t bandeng .

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY pom.xml ./
COPY .mvn .mvn
COPY src src
COPY dialogs dialogs
COPY docs/zh docs/zh
RUN --mount=type=cache,target=/root/.m2 mvn -B -ntp -Dmaven.test.skip package

FROM eclipse-temurin:25-jre
# heif-convert reads iPhone photos. Their decoder is a package of its own, which is not installed by default.
RUN apt-get update && apt-get install -y --no-install-recommends libheif-examples libheif-plugin-libde265 \
    && rm -rf /var/lib/apt/lists/* \
    && groupadd --system --gid 10001 bandeng \
    && useradd --system --uid 10001 --gid bandeng --home-dir /opt/bandeng --shell /usr/sbin/nologin bandeng \
    && mkdir -p /opt/bandeng /var/lib/bandeng \
    && chown bandeng:bandeng /var/lib/bandeng
WORKDIR /opt/bandeng
COPY --from=build /src/target/bandeng.jar ./
COPY --chown=bandeng:bandeng dialogs dialogs
RUN chown bandeng:bandeng .
USER 10001:10001
ENV MALLOC_ARENA_MAX=2
ENV JAVA_TOOL_OPTIONS="-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-ShrinkHeapInSteps -XX:MetaspaceSize=128m -Xmn40m -XX:SurvivorRatio=4 -XX:TargetSurvivorRatio=90 -Xms128m -Xmx320m -XX:+ExitOnOutOfMemoryError"
# Starts the application once with embedded stores to create a class-data archive for later startups.
RUN ["bash", "-c", "java -XX:ArchiveClassesAtExit=bandeng.jsa -jar bandeng.jar --bandeng.data-dir=/tmp/data & until (exec 3<>/dev/tcp/127.0.0.1/8080) 2> /dev/null; do sleep 1; kill -0 $! || exit 1; done; kill $!; wait $!; rm -rf /tmp/data; test -s bandeng.jsa"]
ENV BANDENG_DATA_DIR=/var/lib/bandeng
VOLUME /var/lib/bandeng
EXPOSE 8080
HEALTHCHECK --interval=15s --timeout=5s --start-period=60s --retries=4 \
    CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /actuator/health/readiness HTTP/1.0\\r\\nHost: localhost\\r\\n\\r\\n' >&3 && grep -q '\"UP\"' <&3"]
ENTRYPOINT ["java", "-XX:SharedArchiveFile=bandeng.jsa", "-jar", "bandeng.jar"]
