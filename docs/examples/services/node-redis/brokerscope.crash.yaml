# Needs `npm ci` and redis-server. Each trial starts its own Redis.
run: npm start
cwd: .
env:
  KAFKA_BROKERS: "{bootstrap}"
  REDIS_URL: "redis://{proxy:redis}"
with: ["redis-server --bind 127.0.0.1 --port {port:redis} --dir {folder}"]
proxy: {redis: "127.0.0.1:{port:redis}"}
input: {orders: orders.jsonl}
exactly-once: ["cmd:redis-cli -p {port:redis} get total"]
count: 1  # one sum for all orders
