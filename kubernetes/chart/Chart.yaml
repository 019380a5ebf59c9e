apiVersion: v2
name: rowlock
description: A distributed log that speaks Kafka's protocol and stores its metadata in PostgreSQL
version: 1.2.0
kubeVersion: ">=1.30.0-0"
