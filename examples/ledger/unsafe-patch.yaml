# DO NOT COPY. This patch of the Deployment removes four safeguards, so that chaos/unsafe.yaml ends with two singletons.
spec:
  strategy: {rollingUpdate: {maxSurge: 1}}
  template:
    metadata:
      annotations:
        troupe.dev/stop-after: null
    spec:
      affinity: null
      containers:
        - name: ledger
          env:
            - name: JDK_JAVA_OPTIONS
              value: -Dpekko.management.cluster.bootstrap.contact-point-discovery.contact-with-all-contact-points=off
