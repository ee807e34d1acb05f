apiVersion: troupe.dev/v1
kind: IPAddressPool
metadata: {name: outside}
spec: {addresses: [192.168.133.200-192.168.133.210]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: site}
spec:
  replicas: 3
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec:
      # A node that was off gets its pod back, so that the next step hits one.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector: {matchLabels: {app: site}}
      containers:
        - name: site
          image: operations:1
          command: [websocketd, --port=8080, --loglevel=error, --staticdir=/var/www, --cgidir=/var/cgi, cat]
          resources: {requests: {cpu: 200m}}
          readinessProbe: {httpGet: {port: 8080}, periodSeconds: 3, timeoutSeconds: 10}
          # websocketd exits at once on SIGTERM, so the hook lets its downloads end.
          lifecycle: {preStop: {sleep: {seconds: 20}}}
---
apiVersion: v1
kind: Service
metadata: {name: site}
spec:
  selector: {app: site}
  ports: [{port: 8080}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site}
spec:
  tls: [{hosts: [site.test], secretName: site}]
  rules:
    - host: site.test
      http:
        paths: [{path: /, pathType: Prefix, backend: {service: {name: site, port: {number: 8080}}}}]
