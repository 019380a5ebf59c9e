# Sourced by both images' entry points. Sets "limits" to the options that fit the container, and defines two functions.

# Usage: limit FILE_OF_CGROUP_V2 FILE_OF_CGROUP_V1. Prints nothing for "max", -1 or a number of 19 digits, which all mean no limit.
limit() {
  for file in "/sys/fs/cgroup/$1" "/sys/fs/cgroup/$2"; do
    if [ -r "$file" ] && [[ $(< "$file") =~ ^([0-9]{1,15})( |$) ]]; then
      echo "${BASH_REMATCH[1]}"
    fi
  done
}

limits=()

# Direct buffers get 30 % of the memory limit, and the heap gets 40 %.
memory=$(limit memory.max memory/memory.limit_in_bytes)
[ -z "$memory" ] || limits+=("-XX:MaxDirectMemorySize=$((memory * 30 / 100))")

# Returns freed direct buffers to the kernel at once. By default, glibc raises this threshold and retains buffers of up to 32 MiB.
[ -z "$memory" ] || export MALLOC_MMAP_THRESHOLD_=${MALLOC_MMAP_THRESHOLD_:-1048576}

# Each CPU adds threads, a buffer arena and malloc arenas. Sized for 64 CPUs, a node under load exceeds 1 GiB.
cpus=
if [[ ${CPU_REQUEST:-} =~ ^[1-9][0-9]*$ ]]; then
  cpus=$CPU_REQUEST
elif [ -n "$memory" ] && [ -z "$(limit cpu.max cpu/cpu.cfs_quota_us)" ]; then
  cpus=$(nproc)
fi
if [ -n "$cpus" ]; then
  [ -z "$memory" ] || cpus=$((cpus < memory >> 28 ? cpus : memory >> 28)) # At most 1 CPU for each 256 MiB.
  cpus=$((cpus < 2 ? 2 : cpus))
  limits+=("-XX:ActiveProcessorCount=$cpus")
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-$((8 * cpus))}
fi

# Usage: require_lasting_data MOUNTINFO ARGUMENT... Each "docker run" without a volume gets a new anonymous one, whose name has 64 hex
# digits. The next container would then start an empty cluster at the old address.
require_lasting_data() {
  local directory=/var/lib/rowlock
  [[ ${2:--} == -* && " ${*:2} " != *" --rowlock.data-dir="* && ! " ${*:2} " =~ \ (-h|--help|-V|--version)\  ]] || return 0
  [[ ${TEMPORARY_DATA:-} != true && ${ROWLOCK_DATA_DIR:-} == "$directory" && ! -e $directory/meta.properties ]] || return 0
  if grep -Eqs "/[0-9a-f]{64}/_data $directory " "$1"; then
    echo "The container has no named volume, so the next one would start without its records." \
      "Add -v rowlock:$directory, or -e TEMPORARY_DATA=true for a trial." >&2
    exit 3
  fi
}

# Usage: run FIRST_USER_ARGUMENT COMMAND... Forwards signals to the command, and exits with its code. A node exits with 143 after a
# controlled shutdown, which Kubernetes would show as an error, so that code becomes 0.
run() {
  # A command such as "check" must not report success when it is interrupted.
  [[ ${1:--} == -* ]] || exec "${@:2}"

  local node= stopping= code
  trap 'stopping=1; [ -z "$node" ] || kill -TERM "$node"' TERM INT HUP
  trap '[ -z "$node" ] || kill -QUIT "$node"' QUIT
  set +e
  "${@:2}" &
  node=$!
  [ -z "$stopping" ] || kill -TERM "$node"

  # A signal interrupts "wait". The last call returns the exit code, which bash retains.
  while kill -0 "$node" 2> /dev/null; do
    wait "$node"
  done
  wait "$node"
  code=$?
  exit $((code == 143 && stopping ? 0 : code))
}
