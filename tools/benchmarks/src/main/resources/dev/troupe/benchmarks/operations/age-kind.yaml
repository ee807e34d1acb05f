---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: thingsNUMBER.age.test}
spec:
  group: age.test
  scope: Namespaced
  names: {kind: ThingNUMBER, plural: thingsNUMBER}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            size: {type: integer, x-kubernetes-validations: [{rule: self > -NUMBER}]}
