# Where no registry can be reached: the same services, on the images of docker/base-images.
#
#   docker/base-images
#   docker compose -f docker-compose.yml -f docker/without-registry.yml up -d

x-mongodb: &mongodb
  image: fileswarm-local/mongodb

x-build: &build
  args:
    BUILD_IMAGE: fileswarm-local/maven
    RUNTIME_IMAGE: fileswarm-local/java
    MAVEN_OPTIONS: -o

services:
  mongodb-one: *mongodb
  mongodb-two: *mongodb
  mongodb-three: *mongodb
  store: *mongodb
  tracker-one: { build: *build }
  tracker-two: { build: *build }
  balancer: { image: fileswarm-local/java }
  seed: { build: *build }
  peer-one: { build: *build }
  peer-two: { build: *build }
  gateway: { build: *build }
