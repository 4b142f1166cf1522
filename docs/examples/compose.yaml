# Three brokers that keep their data. Clients on the host connect to localhost:9092, and clients in
# other containers to kafka:9092. Those can wait with `depends_on: {kafka: {condition: service_healthy}}`.
services:
  kafka:
    image: brokerscope:0.5.0
    pull_policy: never
    command: >-
      serve --data kafka
      --override listeners=HOST://:29092,CONTAINERS://:9092
      --override advertised.listeners=HOST://localhost:9092,CONTAINERS://kafka:9092
      --override listener.security.protocol.map=HOST:PLAINTEXT,CONTAINERS:PLAINTEXT
    ports: ["127.0.0.1:9092-9094:29092-29094"]
    volumes: ["kafka:/data"]
    # The image has this check too, but not every runtime reads it from an OCI image.
    healthcheck: {test: [CMD, /usr/bin/brokerscope, health], interval: 2s, start_period: 5m}
volumes:
  kafka:
