# A whole Fileswarm on one machine: MongoDB in three copies, two trackers behind a balancer, a seed, two peers and a gateway.
#
#   docker compose up -d          (docker-compose up -d with compose 1.29)
#   docker/smoke                  offers a file at one peer and fetches it at the other
#   docker compose down           keeps what is stored; -v drops it
#
# The trackers are open to whoever reaches the balancer, which listens on loopback of this machine alone. docs/reference/operations.md
# says what to change for others. Images and places are variables: FILESWARM_JAVA_IMAGE, FILESWARM_MAVEN_IMAGE,
# FILESWARM_BALANCER_IMAGE, FILESWARM_MONGODB_IMAGE, FILESWARM_PORT, FILESWARM_GATEWAY_PORT, FILESWARM_HOSTS,
# FILESWARM_SEED, FILESWARM_MONGODB_URI.

x-gateway-url: &gateway-url "http://127.0.0.1:${FILESWARM_GATEWAY_PORT:-8480}"

x-confined: &confined
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: { driver: json-file, options: { max-size: 10m, max-file: "3" } }

x-mongodb: &mongodb
  <<: *confined
  image: ${FILESWARM_MONGODB_IMAGE:-mongo:8.0}
  command: ["mongod", "--replSet", "rs0", "--bind_ip_all", "--wiredTigerCacheSizeGB", "0.25"]
  user: "999:999"
  environment:
    HOME: /tmp
    # The image says 0, for its allocator's caches for each processor. With those MongoDB crashes, or refuses to start, on
    # kernels from Linux 6.19 on (SERVER-121912).
    GLIBC_TUNABLES: glibc.pthread.rseq=1
  tmpfs: ["/tmp:mode=1777,size=32m", "/data/configdb:mode=0700,uid=999,gid=999,size=1m"]
  networks: [store]
  mem_limit: 768m
  cpus: 1.0
  pids_limit: 1024 # one thread per connection, and each tracker opens up to 100
  stop_grace_period: 30s
  healthcheck:
    test: ["CMD", "mongosh", "--quiet", "--eval", "db.adminCommand('ping').ok || quit(1)"]
    interval: 10s
    timeout: 8s
    start_period: 60s
    retries: 3

x-tracker: &tracker
  <<: *confined
  build: &build
    context: .
    dockerfile: docker/Dockerfile
    target: tracker
    args: &build-args
      BUILD_IMAGE: ${FILESWARM_MAVEN_IMAGE:-maven:3.10-eclipse-temurin-25}
      RUNTIME_IMAGE: ${FILESWARM_JAVA_IMAGE:-debian:stable-slim}
      MAVEN_OPTIONS: ${FILESWARM_MAVEN_OPTIONS:-}
  command:
    - --bind=0.0.0.0
    - --management-bind=0.0.0.0
    - --data=/data/tracker
    - --insecure-http
    - --open
    - --trusted-proxies=172.31.84.2
    - --allowed-hosts=balancer,${FILESWARM_HOSTS:-localhost}
  expose: ["8421"]
  environment:
    FILESWARM_GATEWAY_URL: *gateway-url
    FILESWARM_JAVA_OPTS: -Xmx512m
    FILESWARM_MONGODB_URI: ${FILESWARM_MONGODB_URI:-mongodb://mongodb-one,mongodb-two,mongodb-three/fileswarm?replicaSet=rs0}
  tmpfs: ["/tmp:mode=1777,size=64m"]
  networks: [store, swarm]
  mem_limit: 1g
  cpus: 1.0
  pids_limit: 512
  stop_grace_period: 15s
  depends_on: &after-store
    store: { condition: service_completed_successfully }

x-peer: &peer
  <<: *confined
  build:
    <<: *build
    target: peer
  environment: { FILESWARM_TRACKER: "http://balancer:8420" }
  tmpfs: ["/tmp:mode=1777,size=64m"]
  networks: [swarm]
  mem_limit: 512m
  cpus: 1.0
  pids_limit: 512
  stop_grace_period: 15s
  depends_on:
    balancer: { condition: service_healthy }

services:
  mongodb-one:
    <<: *mongodb
    volumes: ["mongodb-one:/data/db"]
  mongodb-two:
    <<: *mongodb
    volumes: ["mongodb-two:/data/db"]
  mongodb-three:
    <<: *mongodb
    volumes: ["mongodb-three:/data/db"]

  # Makes the replica set where it is not one yet, and ends when it takes writes.
  store:
    <<: *mongodb
    restart: "no"
    command: ["bash", "/opt/replica-set"]
    volumes: ["./docker/replica-set:/opt/replica-set:ro"]
    healthcheck: { disable: true }

  tracker-one:
    <<: *tracker
    volumes: ["tracker-one:/data"]
  tracker-two:
    <<: *tracker
    volumes: ["tracker-two:/data"]
    depends_on:
      <<: *after-store
      # Without BuildKit, Compose builds independent services concurrently, and each would run Maven.
      # With this order, all other images take that step from tracker-one's cache.
      tracker-one: { condition: service_started }

  balancer:
    <<: *confined
    image: ${FILESWARM_BALANCER_IMAGE:-haproxy:3.2}
    command: ["haproxy", "-W", "-db", "-f", "/usr/local/etc/haproxy/haproxy.cfg"]
    user: "10002:10002"
    volumes: ["./docker/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    tmpfs: ["/tmp:mode=1777,size=8m"]
    ports: ["127.0.0.1:${FILESWARM_PORT:-8420}:8420"]
    networks:
      swarm: { ipv4_address: 172.31.84.2 } # whom the trackers trust to say where a request comes from
    mem_limit: 256m
    cpus: 0.5
    pids_limit: 64
    depends_on:
      tracker-one: { condition: service_healthy }
      tracker-two: { condition: service_healthy }
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8420 && printf 'GET /api/v1/tracker HTTP/1.0\r\n\r\n' >&3 && read -r _ status _ <&3 && [ $$status = 200 ]"]
      interval: 5s
      timeout: 4s
      start_period: 30s
      retries: 3

  seed:
    <<: *peer
    command: ["seed", "/srv/files", "--name", "seed", "--port-range", "7000-7000"]
    volumes: ["seed:/data", "${FILESWARM_SEED:-./docs/guides}:/srv/files:ro"]
  peer-one:
    <<: *peer
    command: ["peer", "peer-one", "--port-range", "7000-7000"]
    volumes: ["peer-one:/data"]
  peer-two:
    <<: *peer
    command: ["peer", "peer-two", "--port-range", "7000-7000"]
    volumes: ["peer-two:/data"]

  # Clients need the token or a link. With --open, any web page could read the files by DNS rebinding.
  gateway:
    <<: *peer
    command: ["gateway", "--bind", "0.0.0.0", "--url", *gateway-url, "--port-range", "7000-7000"]
    environment: { FILESWARM_JOIN_LINK: "http://balancer:8420", FILESWARM_NODE_NAME: gateway }
    volumes: ["gateway:/data", "uploads:/srv/uploads"]
    ports: ["127.0.0.1:${FILESWARM_GATEWAY_PORT:-8480}:7380"]

networks:
  # MongoDB has no login here: nobody but the trackers gets to it.
  store: { internal: true }
  swarm:
    ipam:
      # Addresses are given out from the upper half, so that the balancer's stays its own.
      config: [{ subnet: 172.31.84.0/24, ip_range: 172.31.84.128/25 }]

volumes:
  mongodb-one:
  mongodb-two:
  mongodb-three:
  tracker-one:
  tracker-two:
  seed:
  peer-one:
  peer-two:
  gateway:
  uploads:
