"""What every part of the comparison needs: the two clusters and Kafka's wire protocol."""
