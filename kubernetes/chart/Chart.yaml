apiVersion: v2
name: rowlock
description: A distributed log that speaks Kafka's protocol and stores its metadata in PostgreSQL
version: 2.0.0
kubeVersion: ">=1.30.0-0"
