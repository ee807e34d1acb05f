# Scrapes the cluster with the job names that the rules, alerts and dashboards of kubernetes-mixin expect. For a Prometheus
# in a pod, with the service account of access.yaml. Add the mixin's rule files, kube-state-metrics and node-exporter.
global:
  scrape_interval: 30s

scrape_configs:
# A control node is API server, scheduler and controller manager. Each job keeps its own metrics.
- job_name: kube-apiserver
  scheme: https
  authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
  tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
  kubernetes_sd_configs:
  - {role: endpointslice, namespaces: {names: [default]}}
  relabel_configs:
  - source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name]
    regex: kubernetes;https
    action: keep
  metric_relabel_configs:
  - {source_labels: [__name__], regex: "scheduler_.*", action: drop}

- job_name: kube-scheduler
  scheme: https
  authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
  tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
  kubernetes_sd_configs:
  - {role: endpointslice, namespaces: {names: [default]}}
  relabel_configs:
  - source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name]
    regex: kubernetes;https
    action: keep
  metric_relabel_configs:
  - {source_labels: [__name__], regex: "(scheduler|process)_.*", action: keep}

- job_name: kube-controller-manager
  scheme: https
  authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
  tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
  kubernetes_sd_configs:
  - {role: endpointslice, namespaces: {names: [default]}}
  relabel_configs:
  - source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name]
    regex: kubernetes;https
    action: keep
  metric_relabel_configs:
  - {source_labels: [__name__], regex: "(workqueue|rest_client|process)_.*", action: keep}

- job_name: kubelet
  scheme: https
  authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
  tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
  kubernetes_sd_configs:
  - {role: node}
  relabel_configs:
  - {source_labels: [__meta_kubernetes_node_name], target_label: node}
  - {source_labels: [__meta_kubernetes_node_name], target_label: instance}
  - {target_label: __address__, replacement: "kubernetes.default.svc:443"}
  - source_labels: [__meta_kubernetes_node_name]
    target_label: __metrics_path__
    replacement: /api/v1/nodes/$1/proxy/metrics

- job_name: cadvisor
  scheme: https
  authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
  tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
  kubernetes_sd_configs:
  - {role: node}
  relabel_configs:
  - {source_labels: [__meta_kubernetes_node_name], target_label: node}
  - {source_labels: [__meta_kubernetes_node_name], target_label: instance}
  - {target_label: __address__, replacement: "kubernetes.default.svc:443"}
  - source_labels: [__meta_kubernetes_node_name]
    target_label: __metrics_path__
    replacement: /api/v1/nodes/$1/proxy/metrics/cadvisor

# The process of each node also writes the rules of Services.
- job_name: kube-proxy
  scheme: https
  authorization: {credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token}
  tls_config: {ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt}
  kubernetes_sd_configs:
  - {role: node}
  relabel_configs:
  - {source_labels: [__meta_kubernetes_node_name], target_label: node}
  - {source_labels: [__meta_kubernetes_node_name], target_label: instance}
  - {target_label: __address__, replacement: "kubernetes.default.svc:443"}
  - source_labels: [__meta_kubernetes_node_name]
    target_label: __metrics_path__
    replacement: /api/v1/nodes/$1/proxy/metrics
  metric_relabel_configs:
  - {source_labels: [__name__], regex: "process_.*", action: keep}
