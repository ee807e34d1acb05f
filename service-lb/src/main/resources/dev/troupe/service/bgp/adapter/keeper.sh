#!/bin/sh
# Runs in the folder of a node's BIRD, and outlives the node's JVM. The JVM changes the file "confirmed" while it runs and
# has its lease. When that ends, the node's routes may be out of date, and this script makes them paths of last resort.
#
#   keeper.sh BIRDC SECONDS
#
# It counts its own rounds, so that a change of the clock has no effect.
birdc=$1 limit=$2
rounds=0 told=''
read -r last 2>/dev/null <confirmed
if grep -q true standing.conf; then rounds=$limit; fi
while [ -e bird.conf ]; do
  read -r now 2>/dev/null <confirmed
  if [ "$now" = "$last" ]; then rounds=$((rounds + 1)); else rounds=0; fi
  last=$now
  if [ "$rounds" -gt "$limit" ]; then wanted=true; else wanted=false; fi
  if [ "$wanted" != "$told" ]; then
    echo "define LAST_RESORT = $wanted;" >standing.next &&
      mv standing.next standing.conf &&
      "$birdc" -s bird.ctl configure >/dev/null 2>&1 &&
      told=$wanted &&
      echo "keeper: routes are paths of last resort: $wanted"
  fi
  sleep 1
done
