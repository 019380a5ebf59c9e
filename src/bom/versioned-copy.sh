# Sourced by publish and release, which define root and usage.

current=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml")
current_pattern=${current//./\\.}

# Usage: make_copy VERSION. Copies the working tree to the temporary directory $copy, and sets the version there.
# Building a copy excludes stale classes, and leaves the checkout's POMs and jars unchanged.
make_copy() {
  [[ $1 =~ ^[0-9][0-9A-Za-z._-]*$ ]] || usage "'$1' is not a version. Use one such as 1.2.0 or 1.2.0-SNAPSHOT."
  copy=$(mktemp -d)
  trap 'rm -rf "$copy"' EXIT
  tar -C "$root" --exclude=target -cf - .mvn pom.xml README.md src docs docker kubernetes | tar -C "$copy" -xf -
  find "$copy" -name pom.xml -exec sed -i.bak "s|<version>$current_pattern</version>|<version>$1</version>|" {} +
}
