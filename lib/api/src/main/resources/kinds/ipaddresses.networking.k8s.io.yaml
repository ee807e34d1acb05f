group: networking.k8s.io
version: v1
kind: IPAddress
plural: ipaddresses
singular: ipaddress
shortNames: [ip]
namespaced: false
schema: io.k8s.api.networking.v1.IPAddress
code:
  validation: dev.troupe.api.validation.networking.IpAddressValidation
  printer: dev.troupe.apiserver.table.IpAddressPrinter
