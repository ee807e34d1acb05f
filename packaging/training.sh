# shellcheck shell=bash
# Runs a node under load after each build, so that the JVM's cache contains linked classes and profiles. Without the cache,
# starting takes three times as long. TROUPE_CACHE=no skips this step. checkout.sh reads this file.

# The background training holds a lock on this file, which has its process id.
training_lock=${target:?}/training.lock

lacks_cache() { [ "${TROUPE_CACHE:-}" != no ] && [ "${TROUPE_BUILD:-}" != no ] && [ ! -f "${program:?}/trained" ]; }

train() {
  lacks_cache || return 0
  stop_background_training
  say "preparing the JVM's cache (once after a build; takes about three minutes on two cores)"
  one_at_a_time with_progress "still preparing the cache" make_cache
}

make_cache() {
  lacks_cache || return 0 # another command has made it in the meantime
  ! is_root || ensure_user
  prepare dev.troupe.cli.Main
  if "${java[@]:?}" train; then
    touch "$program/trained"
  else
    say "without the JVM's caches, nodes and commands start slowly. The next start tries again, unless TROUPE_CACHE=no is set"
  fi
}

is_training() { [ -f "$training_lock" ] && ! flock --shared --nonblock "$training_lock" true; }

# The new process inherits the lock, and leads a process group.
train_in_background() {
  exec 7>>"$training_lock"
  if flock --nonblock 7; then
    : >"$training_lock"
    say "the JVM's cache is being prepared in the background for some minutes, so that later starts and commands are quicker"
    setsid nice -n 19 "${root:?}/troupe" background-training </dev/null >"$target/training.log" 2>&1 &
    echo $! >&7
  fi
  exec 7>&-
}

run_background_training() {
  # Where the kernel shares the processors among sessions, nice has no effect beyond its own.
  [ ! -w /proc/self/autogroup ] || echo 19 >/proc/self/autogroup || true
  make_cache
}

# The signal goes to its process group. The lock is free when the JVM that leads the training has ended all others.
stop_background_training() {
  is_training || return 0
  [ ! -s "$training_lock" ] || kill -- "-$(<"$training_lock")" || true
  flock --wait 120 "$training_lock" true || say "the training in the background has not ended yet; see $target/training.log"
}
