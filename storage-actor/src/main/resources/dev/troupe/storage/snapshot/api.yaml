# The objects of SnapshotApiController, by name. The fields are those of Kubernetes' snapshot API.
# The schemas have no CEL rules, so that a cluster which uses none does not load their compiler.
standard:
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshotClass
  metadata: {name: standard}
  driver: local.troupe.dev
  deletionPolicy: Delete

volumesnapshotclasses.snapshot.storage.k8s.io:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: volumesnapshotclasses.snapshot.storage.k8s.io
    annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"}
  spec:
    group: snapshot.storage.k8s.io
    scope: Cluster
    names: {kind: VolumeSnapshotClass, plural: volumesnapshotclasses, shortNames: [vsclass, vsclasses]}
    versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns:
      - {name: Driver, type: string, jsonPath: .driver}
      - {name: DeletionPolicy, type: string, jsonPath: .deletionPolicy}
      - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: The settings with which a driver takes snapshots.
          required: [driver, deletionPolicy]
          properties:
            driver: {type: string, description: The CSI driver whose volumes it is for.}
            deletionPolicy: {type: string, enum: [Delete, Retain], description: Whether the data goes with a deleted snapshot.}
            parameters: {type: object, additionalProperties: {type: string}, description: Options for the driver.}

volumesnapshotcontents.snapshot.storage.k8s.io:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: volumesnapshotcontents.snapshot.storage.k8s.io
    annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/955"}
  spec:
    group: snapshot.storage.k8s.io
    scope: Cluster
    names: {kind: VolumeSnapshotContent, plural: volumesnapshotcontents, shortNames: [vsc, vscs]}
    versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
      - {name: ReadyToUse, type: boolean, jsonPath: .status.readyToUse}
      - {name: RestoreSize, type: integer, jsonPath: .status.restoreSize}
      - {name: DeletionPolicy, type: string, jsonPath: .spec.deletionPolicy}
      - {name: Driver, type: string, jsonPath: .spec.driver}
      - {name: VolumeSnapshotClass, type: string, jsonPath: .spec.volumeSnapshotClassName}
      - {name: VolumeSnapshot, type: string, jsonPath: .spec.volumeSnapshotRef.name}
      - {name: VolumeSnapshotNamespace, type: string, jsonPath: .spec.volumeSnapshotRef.namespace}
      - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: The data of a snapshot. It is to a VolumeSnapshot what a PersistentVolume is to a claim.
          required: [spec]
          properties:
            spec:
              type: object
              description: Where the data comes from, and who may use it.
              required: [deletionPolicy, driver, source, volumeSnapshotRef]
              properties:
                deletionPolicy: {type: string, enum: [Delete, Retain], description: Whether the data goes with a deleted snapshot.}
                driver: {type: string, description: The CSI driver that has the data.}
                source:
                  type: object
                  description: Either a volume or a snapshot that the driver has already.
                  oneOf: [{required: [volumeHandle]}, {required: [snapshotHandle]}]
                  properties:
                    snapshotHandle: {type: string, description: The driver's name for an existing snapshot.}
                    volumeHandle: {type: string, description: The driver's name for the volume to copy.}
                sourceVolumeMode: {type: string, description: "Filesystem or Block, as the volume was."}
                volumeSnapshotClassName: {type: string, description: The class with which it was taken.}
                volumeSnapshotRef:
                  type: object
                  description: The only VolumeSnapshot that may use it.
                  x-kubernetes-map-type: atomic
                  required: [name, namespace]
                  properties:
                    apiVersion: {type: string}
                    fieldPath: {type: string}
                    kind: {type: string}
                    name: {type: string}
                    namespace: {type: string}
                    resourceVersion: {type: string}
                    uid: {type: string}
            status:
              type: object
              description: The driver's report.
              properties:
                creationTime: {type: integer, format: int64, description: "The moment that it shows, in nanoseconds since 1970."}
                error:
                  type: object
                  description: The last failure.
                  properties: {message: {type: string}, time: {type: string, format: date-time}}
                readyToUse: {type: boolean, description: Whether it can fill a new volume.}
                restoreSize: {type: integer, format: int64, minimum: 0, description: The bytes that a new volume needs.}
                snapshotHandle: {type: string, description: The driver's name for it.}
                volumeGroupSnapshotHandle: {type: string, description: The driver's name for the group with which it was taken.}

volumesnapshots.snapshot.storage.k8s.io:
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata:
    name: volumesnapshots.snapshot.storage.k8s.io
    annotations: {api-approved.kubernetes.io: "https://github.com/kubernetes-csi/external-snapshotter/pull/814"}
  spec:
    group: snapshot.storage.k8s.io
    scope: Namespaced
    names: {kind: VolumeSnapshot, plural: volumesnapshots, shortNames: [vs]}
    versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
      - {name: ReadyToUse, type: boolean, jsonPath: .status.readyToUse}
      - {name: SourcePVC, type: string, jsonPath: .spec.source.persistentVolumeClaimName}
      - {name: SourceSnapshotContent, type: string, jsonPath: .spec.source.volumeSnapshotContentName}
      - {name: RestoreSize, type: string, jsonPath: .status.restoreSize}
      - {name: SnapshotClass, type: string, jsonPath: .spec.volumeSnapshotClassName}
      - {name: SnapshotContent, type: string, jsonPath: .status.boundVolumeSnapshotContentName}
      - {name: CreationTime, type: date, jsonPath: .status.creationTime}
      - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          type: object
          description: A claim's volume as it was at one moment. New claims can name it as their data source.
          required: [spec]
          properties:
            spec:
              type: object
              description: What to take a snapshot of.
              required: [source]
              properties:
                source:
                  type: object
                  description: Either a claim or a content that exists already.
                  oneOf: [{required: [persistentVolumeClaimName]}, {required: [volumeSnapshotContentName]}]
                  properties:
                    persistentVolumeClaimName: {type: string, description: A claim in the same namespace.}
                    volumeSnapshotContentName: {type: string, description: A VolumeSnapshotContent that names this snapshot.}
                volumeSnapshotClassName: {type: string, minLength: 1, description: "Without it, the driver's default class applies."}
            status:
              type: object
              description: The state of its content.
              properties:
                boundVolumeSnapshotContentName: {type: string, description: The VolumeSnapshotContent that has the data.}
                creationTime: {type: string, format: date-time, description: The moment that it shows.}
                error:
                  type: object
                  description: Why it is not ready.
                  properties: {message: {type: string}, time: {type: string, format: date-time}}
                readyToUse: {type: boolean, description: Whether it can fill a new volume.}
                restoreSize: {type: string, x-kubernetes-int-or-string: true, description: The least that a new claim must ask for.}
                volumeGroupSnapshotName: {type: string, description: The group with which it was taken.}
