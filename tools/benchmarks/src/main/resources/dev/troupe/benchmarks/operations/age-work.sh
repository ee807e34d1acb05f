#!/usr/bin/env bash
# The work of a small cluster's month. It runs on the machines' router, in the directory that they share as /mnt/shared/age.
# KUBECTL names the program, and KUBECONFIG the administrator's file. The first argument names a function.
set -euo pipefail
server=192.168.133.81:6443
kubectl() { "$KUBECTL" --server="https://$server" --cache-dir=cache "$@"; }

# apply TEMPLATE NUMBER…
apply() {
  for number in "${@:2}"; do sed "s/NUMBER/$number/g; s/KIND/$((number % 80 + 1))/g" "$1"; done | kubectl apply --validate=false -f -
}

create_acme_files() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=acme \
    -addext subjectAltName=IP:192.168.133.1 -keyout acme.key -out acme.crt
  echo '{"pebble": {"listenAddress": "192.168.133.1:14000", "certificate": "acme.crt", "privateKey": "acme.key",
    "certificateValidityPeriod": 360}}' >acme.json
}

serve_acme() { PEBBLE_VA_ALWAYS_VALID=1 PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 exec pebble -config=acme.json; }

begin() {
  end
  mkdir -p certs image/bin
  for part in certificate-authority:ca.crt client-certificate:client.cert client-key:client.key; do
    kubectl config view --raw --output="jsonpath={..${part%:*}-data}" | base64 -d >"certs/${part#*:}"
  done
  cp "$(command -v busybox)" image/bin/
  apply age-lasting.yaml 0
  apply age-kind.yaml {1..80}
  for number in {1..10}; do
    echo "{\"apiVersion\": \"coordination.k8s.io/v1\", \"kind\": \"Lease\", \"metadata\": {\"name\": \"operator-$number\"}}"
  done | kubectl -n work apply -f -
}

# The later steps expect only the database's volumes.
end() { kubectl delete --ignore-not-found namespace work; }

renew_leases() {
  while sleep 2; do
    curl -fsS -m 30 --noproxy '*' --cacert certs/ca.crt --cert certs/client.cert --key certs/client.key -X PATCH \
      -H 'Content-Type: application/merge-patch+json' -d "{\"spec\": {\"renewTime\": \"$(date -u +%FT%T.%6NZ)\"}}" \
      "https://$server/apis/coordination.k8s.io/v1/namespaces/work/leases/operator-[1-10]" >/dev/null || true
  done
}

# Kills a client after its first line of output.
break_off() {
  local output client
  exec {output}< <(exec "$KUBECTL" --server="https://$server" --cache-dir=cache "$@")
  client=$!
  read -r -t 60 -u "$output" _
  kill -KILL "$client"
}

round() {
  local namespace=--namespace=round-$1
  server=192.168.133.$((81 + $1 % 80 % 3)):6443 # one for each kind, so that all series of metrics exist early
  apply age-round.yaml "$1"
  apply age-kind.yaml "$1"
  head -c 1M /dev/urandom >image/content
  tar -C image -c . | gzip -1 >layer.tar.gz
  skopeo --insecure-policy copy --quiet --dest-cert-dir=certs tarball:layer.tar.gz "docker://$server/work/app:$1"
  kubectl -n work set image deployment/app "app=troupe.internal/work/app:$1"
  kubectl "$namespace" wait --timeout=3m --for=condition=Ready pod/web
  break_off "$namespace" get pods --watch
  break_off "$namespace" logs --follow web
  break_off "$namespace" exec web -- sh -c 'while echo here; do sleep 1; done'
  kubectl get "things$1.age.test"
  kubectl -n work rollout status --timeout=3m deployment/app
  kubectl -n work wait --timeout=3m --for=condition=Complete "job/batch-$1"
}

# period NUMBER SECONDS: makes rounds, and waits until their objects are gone. Prints a line for each round and each failure.
period() {
  local number=$(($1 * 100))
  exec 3>&1 >>work.log 2>&1
  set +e
  trap 'echo failed >&3' ERR
  renew_leases 3>&- &
  trap 'kill $(jobs -p)' EXIT
  # No setting shortens the life of Events, and the database could not level off before they expire.
  kubectl delete --raw /api/v1/namespaces/work/events >/dev/null
  # A host gets few certificates in a week, so each period has a new one.
  kubectl -n work create ingress "shop-$1" --rule="shop-$1.example.com/*=app:80"
  kubectl -n work delete --ignore-not-found "ingress/shop-$(($1 - 2))" "secret/shop-$(($1 - 2))-troupe-tls"
  while ((number == $1 * 100 || SECONDS < $2)); do
    date
    echo round >&3
    bash "$0" round $((++number)) 3>&-
    kubectl -n work delete --wait=false --ignore-not-found "job/batch-$number" "namespace/round-$number" "crd/things$number.age.test"
    # What is kept for a time follows the pace of the work, so the pace must not follow the host's load.
    while ((SECONDS < (number - $1 * 100) * 20 && SECONDS < $2)); do sleep 1; done
  done
  kubectl delete namespaces --selector=age.test/passing --timeout=5m
  date
}

"$@"
