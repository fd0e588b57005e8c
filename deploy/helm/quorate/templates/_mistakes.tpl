{{/* Fails for the mistakes that values.schema.json cannot explain. */}}
{{- define "quorate.refuseMistakes" -}}
{{- $name := include "quorate.name" . -}}
{{- $v := .Values -}}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" $name) -}}
  {{- fail (printf "%q cannot name Services and Jobs: set fullnameOverride to at most 40 small letters, digits and hyphens, with a letter first" $name) -}}
{{- end -}}
{{- if eq (min $v.replicas $v.votersMax) 2 -}}
  {{- fail "with two voters, the loss of either stops the cluster: set replicas and votersMax to 1, or to 3 or more" -}}
{{- end -}}
{{- if and $v.zones (lt (len $v.zones) (int $v.replicas)) -}}
  {{- fail (printf "zones has %d entries for %d replicas: name the zone of each pod" (len $v.zones) (int $v.replicas)) -}}
{{- end -}}
{{- if and $v.users.secret (not (include "quorate.clientTls" .)) -}}
  {{- fail "users.secret needs tls.secret and tls.clients, since tokens are sent only over TLS" -}}
{{- end -}}
{{- with $v.transportChange -}}
  {{- if eq (int .step) 3 -}}
    {{- fail "step 3 has no transportChange: remove it, and put its values into settings.consensus.transport and tls.secret" -}}
  {{- else if and (not .step) (or .to .tlsSecret .insecure) -}}
    {{- fail "transportChange has no effect at step 0: set transportChange.step, or remove its other values" -}}
  {{- else if and (eq (int .step) 1) (eq (include "quorate.newTransport" $) (include "quorate.transport" $)) (eq .tlsSecret $v.tls.secret) -}}
    {{- fail "transportChange would change nothing: keep settings.consensus.transport and tls.secret as they were until step 3" -}}
  {{- else if and .tlsSecret .insecure -}}
    {{- fail "the new transport has TLS or not: set transportChange.tlsSecret or transportChange.insecure, not both" -}}
  {{- else if and .step $v.tls.secret (not .tlsSecret) (not .insecure) -}}
    {{- fail (printf "transportChange would turn TLS off: to keep it, set transportChange.tlsSecret to %s; to turn it off, set transportChange.insecure to true" $v.tls.secret) -}}
  {{- else if and .step (include "quorate.clientTls" $) (ne .tlsSecret $v.tls.secret) -}}
    {{- fail "clients get their TLS from tls.secret, which step 3 would take from them. For another authority, renew the certificates within that Secret instead. Otherwise, first upgrade with tls.clients set to false, insecure set to true, no users.secret, and --no-hooks" -}}
  {{- end -}}
{{- end -}}
{{- range $v.service.extraPorts -}}
  {{- if has (int .) (list 7001 7101 9400 50051 6379 2379 9090) -}}
    {{- fail (printf "service.extraPorts has %d, which is one of the chart's own ports: choose another, or set it in protocols" (int .)) -}}
  {{- end -}}
{{- end -}}
{{- if and (ne $v.service.type "ClusterIP") (not $v.users.secret) -}}
  {{- fail (printf "service.type %s would let anyone outside read, write and administer: set users.secret" $v.service.type) -}}
{{- end -}}
{{- if and (ne $v.service.type "ClusterIP") $v.networkPolicy.enabled (not $v.networkPolicy.clients) -}}
  {{- fail (printf "the NetworkPolicy would refuse the callers of service.type %s: name them in networkPolicy.clients" $v.service.type) -}}
{{- end -}}

{{- $memory := dig "limits" "memory" "" $v.resources | toString -}}
{{- $unit := get (dict "M" 1e6 "Mi" 1048576 "G" 1e9 "Gi" 1073741824) (regexFind "[MG]i?$" $memory) -}}
{{- if lt (mulf (regexFind "^[0-9.]+" $memory | default 0) ($unit | default 0)) 536870912.0 -}}
  {{- fail (printf "resources.limits.memory is %q, but a node sizes itself by it: set it to at least 512Mi, in Mi or Gi" $memory) -}}
{{- end -}}

{{- $s3 := $v.backup.s3 -}}
{{- $store := or $v.backup.claim $s3.url -}}
{{- if and $v.backup.claim $s3.url -}}
  {{- fail "backups have one store: set backup.claim or backup.s3.url, not both" -}}
{{- else if and $store (not $v.backup.recipients) -}}
  {{- fail "backups are encrypted: set backup.recipients to the public key that 'quorate cluster backup keygen' prints" -}}
{{- else if and $v.backup.recipients (not $store) -}}
  {{- fail "backup.recipients is set, but there would be no backups: set backup.claim or backup.s3.url" -}}
{{- else if and (not $s3.url) (or $s3.endpoint $s3.region $s3.secret $s3.role $s3.caSecret) -}}
  {{- fail "backup.s3 has no effect without backup.s3.url: set that, such as s3://bucket/prefix" -}}
{{- else if and $s3.url (eq (empty $s3.secret) (empty $s3.role)) -}}
  {{- fail "S3 needs one kind of credentials: set either backup.s3.secret or backup.s3.role" -}}
{{- end -}}

{{- with $v.restore -}}
  {{- if or .from .at .keySecret -}}
    {{- if .upload -}}
      {{- fail "restore.upload takes a file: leave out restore.from, restore.at and restore.keySecret" -}}
    {{- else if not (and .from .at .keySecret $store) -}}
      {{- fail "a restore needs restore.from, restore.at, restore.keySecret, and the store of the backups in backup.claim or backup.s3.url" -}}
    {{- else if eq (splitList "/" .from | first) (include "quorate.cluster" $) -}}
      {{- fail (printf "a restored cluster needs a new name, but restore.from is %s too: choose another release name or clusterName" .from) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- if not (or $v.users.secret $v.insecure) -}}
  {{- fail "every pod that reaches the nodes could read, write and administer: set tls.secret and users.secret, or add \"insecure: true\" to the values if that is meant" -}}
{{- end -}}

{{/* Only Helm with a connection sees what an earlier release has left. The nodes check it too. */}}
{{- if .Release.IsInstall -}}
  {{- $marker := lookup "v1" "ConfigMap" .Release.Namespace (print $name "-founded") -}}
  {{- if eq (dig "data" "founded" "" $marker) (include "quorate.cluster" .) -}}
    {{- $claims := list -}}
    {{- range include "quorate.nodes" . | fromJsonArray -}}
      {{- $claims = append $claims (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (print "data-" .pod)) -}}
    {{- end -}}
    {{- if not (compact $claims) -}}
      {{- fail (printf "cluster %s has run here, and its volumes are gone. Restore a backup under another name; or, to begin without its data: kubectl delete configmap %s-founded -n %s" (include "quorate.cluster" .) $name .Release.Namespace) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}
