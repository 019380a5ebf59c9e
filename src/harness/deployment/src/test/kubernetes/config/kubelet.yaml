apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  x509:
    clientCAFile: "@STATE@/cert.pem"
authorization:
  mode: AlwaysAllow
cgroupDriver: cgroupfs
cgroupRoot: "/@CGROUP@"
failCgroupV1: false
failSwapOn: false
clusterDomain: cluster.local
clusterDNS: ["@ADDRESS@"]
resolvConf: ""
volumePluginDir: "@STATE@/plugins"
# An image that the kubelet deletes cannot be pulled again.
imageGCHighThresholdPercent: 100
evictionHard:
  memory.available: 0%
  nodefs.available: 0%
  nodefs.inodesFree: 0%
  imagefs.available: 0%
