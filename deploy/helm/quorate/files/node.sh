#!/bin/sh
# Runs in the pod of a node: node.sh serve | restore | receive
set -eu

config=/etc/quorate/quorate.toml
volume=/var/lib/quorate
quorate=/opt/quorate/bin/quorate

fail() {
    echo "$*" >&2
    exit 2
}

# Each line of 'nodes' has a pod, its node's number and role, and two addresses.
node=$(awk -v pod="$POD" '$1 == pod { print $2 }' /etc/quorate/nodes)
[ -n "$node" ] ||
    fail "$POD is no node of this release: change replicas with helm upgrade, not kubectl scale"
for folder in "$volume"/node-*; do
    [ ! -d "$folder" ] || [ "$folder" = "$volume/node-$node" ] ||
        fail "$POD is node $node, but its volume has ${folder##*/}. If that node was removed," \
            "delete the claim data-$POD, and then this pod. If not, correct removedNodes."
done

# The volume is this pod's alone, so no other program relies on an open folder.
chmod o= "$volume/node-$node" 2>/dev/null || true

# The ConfigMap changes at once, but a pod keeps its Secrets until it is replaced. So a container
# that restarts during a change of the transport stays at the step of its pod.
if [ -n "${POD_PORTS:-}" ] && [ "$POD_PORTS" != "$(cat /etc/quorate/ports 2>/dev/null)" ]; then
    members=$(sed -n '/^\[\[cluster\.members]]/,$p' "$config")
    config=/tmp/quorate.toml
    printf '%s\n' "$POD_SETTINGS" "$members" >"$config"
fi

# The marker is written once the cluster has run, and outlives its volumes and its release.
is_founded() {
    [ "$(cat /etc/quorate/founded 2>/dev/null)" = "$(cat /etc/quorate/cluster)" ]
}

has_data() {
    [ -d "$volume/node-$node/consensus" ]
}

restore() {
    rm -rf "$volume/scratch"
    mkdir "$volume/scratch"
    "$quorate" cluster restore --config "$config" --node "$node" --scratch "$volume/scratch" "$@"
}

action=$1
shift
case $action in
serve)
    rm -rf "$volume/scratch"
    # The config turns the marker off, since a node that cannot write it would wait for a request.
    if is_founded; then
        set -- --set cluster.founded_file=/etc/quorate/founded
    fi
    exec "$quorate" serve --config "$config" --node "$node" "$@"
    ;;
restore)
    if has_data || is_founded; then
        echo "nothing to restore: node $node has data, or its cluster has been bootstrapped"
    elif [ $# -gt 0 ]; then
        restore "$@"
    else
        echo "waiting for: kubectl exec -i $POD -c restore -- sh $0 receive < FILE"
        until [ -e /tmp/received ]; do sleep 1; done
    fi
    ;;
receive)
    restore - "$@"
    touch /tmp/received
    ;;
*) fail "usage: node.sh serve | restore | receive" ;;
esac
