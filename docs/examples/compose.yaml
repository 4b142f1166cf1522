# Three brokers that keep their data. Clients on the host connect to localhost:9092.
# For clients in other containers, advertise `kafka` instead.
services:
  kafka:
    image: brokerscope:0.4.0
    pull_policy: never
    command: serve --address 0.0.0.0 --advertise localhost --port 9092 --data kafka
    ports: ["127.0.0.1:9092-9094:9092-9094"]
    volumes: ["kafka:/data"]
volumes:
  kafka:
