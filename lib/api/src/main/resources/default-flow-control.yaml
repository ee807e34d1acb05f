# The PriorityLevelConfigurations and FlowSchemas of every cluster, as kube-apiserver creates them.
# DefaultFlowControl describes the short forms.
levels:
  exempt: {shares: 0, lendable: 0}
  catch-all: {shares: 5, lendable: 0}
  system: {shares: 30, lendable: 33, queues: 64, hand: 6}
  node-high: {shares: 40, lendable: 25, queues: 64, hand: 6}
  leader-election: {shares: 10, lendable: 0, queues: 16, hand: 4}
  workload-high: {shares: 40, lendable: 50, queues: 128, hand: 6}
  workload-low: {shares: 100, lendable: 90, queues: 128, hand: 6}
  global-default: {shares: 20, lendable: 50, queues: 128, hand: 6}
schemas:
  exempt: {level: exempt, precedence: 1, groups: ["system:masters"]}
  probes:
    level: exempt
    precedence: 2
    groups: ["system:unauthenticated", "system:authenticated"]
    paths: [/healthz, /readyz, /livez]
  system-leader-election:
    level: leader-election
    precedence: 100
    by: ByUser
    users: ["system:kube-controller-manager", "system:kube-scheduler"]
    accounts: [kube-system]
    resources:
      - {verbs: [get, create, update], group: coordination.k8s.io, names: [leases], cluster: false}
  system-node-high:
    level: node-high
    precedence: 400
    by: ByUser
    groups: ["system:nodes"]
    resources:
      - {verbs: ["*"], group: "", names: [nodes, nodes/status], cluster: true}
      - {verbs: ["*"], group: coordination.k8s.io, names: [leases], cluster: false}
  system-nodes: {level: system, precedence: 500, by: ByUser, groups: ["system:nodes"]}
  kube-controller-manager:
    {level: workload-high, precedence: 800, by: ByNamespace, users: ["system:kube-controller-manager"]}
  kube-scheduler: {level: workload-high, precedence: 800, by: ByNamespace, users: ["system:kube-scheduler"]}
  kube-system-service-accounts: {level: workload-high, precedence: 900, by: ByNamespace, accounts: [kube-system]}
  service-accounts: {level: workload-low, precedence: 9000, by: ByUser, groups: ["system:serviceaccounts"]}
  global-default:
    level: global-default
    precedence: 9900
    by: ByUser
    groups: ["system:unauthenticated", "system:authenticated"]
  catch-all:
    level: catch-all
    precedence: 10000
    by: ByUser
    groups: ["system:unauthenticated", "system:authenticated"]
