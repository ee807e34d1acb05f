# A run of the simulator "rollouts" has one of the workloads, and all other objects.
---
{apiVersion: v1, kind: Namespace, metadata: {name: default}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-system}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-node-lease}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop, annotations: {troupe.dev/guard: 60s}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: app, namespace: shop}, data: {VALUE: good-0}}
---
{apiVersion: v1, kind: Secret, metadata: {name: app, namespace: shop, annotations: {troupe.dev/guard: "true"}}, stringData: {PASSWORD: good-0}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: shop, annotations: {troupe.dev/restart-on-change: "true", troupe.dev/guard: 60s}}
spec:
  replicas: 3
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers: [{name: main, image: "server:0", envFrom: [{configMapRef: {name: app}}, {secretRef: {name: app}}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app, namespace: shop, annotations: {reloader.stakater.com/auto: "true"}}
spec:
  replicas: 2
  strategy: {type: Recreate}
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers: [{name: main, image: "server:0", envFrom: [{configMapRef: {name: app}}, {secretRef: {name: app}}]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: app, namespace: shop, annotations: {reloader.stakater.com/auto: "true"}}
spec:
  replicas: 2
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers: [{name: main, image: "server:0", envFrom: [{configMapRef: {name: app}}, {secretRef: {name: app}}]}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: app, namespace: shop, annotations: {reloader.stakater.com/auto: "true"}}
spec:
  minReadySeconds: 3
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers: [{name: main, image: "server:0", envFrom: [{configMapRef: {name: app}}, {secretRef: {name: app}}]}]
