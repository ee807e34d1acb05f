apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: {name: first, namespace: shop}
spec:
  source: {persistentVolumeClaimName: data-db-0}
