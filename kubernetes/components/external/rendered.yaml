# Rendered by kubernetes/render from the chart and values.yaml.
---
# Opens the external port to every address except those of pods. The load balancers restrict the clients further.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rowlock-external
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rowlock
      app.kubernetes.io/component: node
  policyTypes:
    - Ingress
  ingress:
    - from:
        - ipBlock:
            cidr: "0.0.0.0/0"
            except:
              - 10.244.0.0/16
      ports:
        - port: external
---
apiVersion: v1
kind: Service
metadata:
  name: rowlock-0-external
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
  annotations:
    external-dns.alpha.kubernetes.io/hostname: rowlock-0.kafka.example.com
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  loadBalancerSourceRanges:
    - 10.0.0.0/8
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-0
  ports:
    - name: external
      port: 9094
      targetPort: external
---
apiVersion: v1
kind: Service
metadata:
  name: rowlock-1-external
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
  annotations:
    external-dns.alpha.kubernetes.io/hostname: rowlock-1.kafka.example.com
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  loadBalancerSourceRanges:
    - 10.0.0.0/8
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-1
  ports:
    - name: external
      port: 9094
      targetPort: external
---
apiVersion: v1
kind: Service
metadata:
  name: rowlock-2-external
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
  annotations:
    external-dns.alpha.kubernetes.io/hostname: rowlock-2.kafka.example.com
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  loadBalancerSourceRanges:
    - 10.0.0.0/8
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-2
  ports:
    - name: external
      port: 9094
      targetPort: external
