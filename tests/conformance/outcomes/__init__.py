"""Plays scenario files on Apache Kafka with its Java clients. See docs/verification.md."""
