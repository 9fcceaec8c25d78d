# shellcheck shell=bash
# Functions that install what the checks need, for the other scripts here.

# Installs packages of Debian: install PACKAGE…
install() {
  local as_root=()
  # GitHub's runners are discarded after the job, and have sudo without a password.
  [[ $EUID -eq 0 || ${RUNNER_ENVIRONMENT:-} != github-hosted ]] || as_root=(sudo)
  if [[ $EUID -ne 0 && ${#as_root[@]} -eq 0 ]] || ! have apt-get; then
    echo "ci: the checks need $*: install it first" >&2
    exit 1
  fi
  echo "ci: installing $*"
  "${as_root[@]}" apt-get -qq update
  "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends "$@" >/dev/null
}

# Is one of these programs here?
have() {
  local program
  for program; do
    if command -v "$program" >/dev/null; then return 0; fi
  done
  return 1
}

# Puts a program on the PATH, from conda-forge if it is missing: use_conda_forge PROGRAM PACKAGE…
use_conda_forge() {
  local program=$1 tools=$PWD/target/tools/$1
  shift
  PATH=$PATH:$tools/bin
  have "$program" || install_conda_forge "$tools" "$@"
}

# Installs packages of conda-forge in a folder: install_conda_forge FOLDER PACKAGE…
install_conda_forge() {
  local tools=$1
  shift
  if ! have micromamba; then
    echo "ci: the checks need $1: install it first, or micromamba" >&2
    exit 1
  fi
  echo "ci: installing $*"
  micromamba create --quiet --yes --prefix "$tools" --channel conda-forge "$@"
}

# Installs Debian's PostgreSQL and Redis, and the compiler for the library that is preloaded into them.
use_real_servers() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || have initdb || install postgresql
  have redis-server valkey-server || install redis-server
  have cc || install gcc libc6-dev
}

# Runs Maven itself on JDK 21 or newer, because Spotless formats inside Maven's own JVM.
# shellcheck disable=SC2154 # launch.sh sets both variables.
use_jdk() {
  # shellcheck source=/dev/null
  . scenarios/all/src/dist/lib/launch.sh
  faultline_find_java javac
  export JAVA_HOME=$java_home
  echo "ci: JDK $java_version ($JAVA_HOME)"
}

# Puts Node.js 20 or newer and npm on the PATH. Debian 12 has Node 18, so a newer one may go to a folder: use_node FOLDER
use_node() {
  have node || install nodejs
  have npm || install npm
  if [[ $(node -p 'parseInt(process.versions.node)') -lt 20 ]]; then
    npm install --no-audit --no-fund --prefix "$1" node@20
    export PATH=$1/node_modules/.bin:$PATH
  fi
  echo "ci: Node $(node --version)"
}
