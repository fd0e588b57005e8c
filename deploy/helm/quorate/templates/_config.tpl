{{/* Copies the map "from" into "to", with dotted keys in place of nested maps. */}}
{{- define "quorate.flatten" -}}
{{- range $key, $value := .from -}}
  {{- if kindIs "map" $value -}}
    {{- include "quorate.flatten" (dict "from" $value "to" $.to "prefix" (print $.prefix $key ".")) -}}
  {{- else if not (kindIs "invalid" $value) -}}
    {{- $_ := set $.to (print $.prefix $key) $value -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "quorate.transport" -}}
{{- $given := dict -}}
{{- include "quorate.flatten" (dict "from" .Values.settings "to" $given "prefix" "") -}}
{{- get $given "consensus.transport" | default "grpc" | lower -}}
{{- end -}}

{{- define "quorate.newTransport" -}}
{{- .Values.transportChange.to | default (include "quorate.transport" .) -}}
{{- end -}}

{{/* The step of a change, and what the nodes speak at their main port and at their second one. */}}
{{- define "quorate.peerPorts" -}}
{{- $change := .Values.transportChange -}}
{{- $old := print (include "quorate.transport" .) (.Values.tls.secret | empty | ternary "" (print "+tls:" .Values.tls.secret)) -}}
{{- $new := print (include "quorate.newTransport" .) ($change.tlsSecret | empty | ternary "" (print "+tls:" $change.tlsSecret)) -}}
{{- index (list (print "0 " $old) (print "1 " $old " " $new) (print "2 " $new " " $new)) (int $change.step) -}}
{{- end -}}

{{/* The config without its members. A change of it restarts the pods. */}}
{{- define "quorate.settings" -}}
{{- $given := dict -}}
{{- include "quorate.flatten" (dict "from" .Values.settings "to" $given "prefix" "") -}}
{{- $peers := print "transport." (include "quorate.transport" .) -}}
{{- $own := dict
      "cluster.name" (include "quorate.cluster" .)
      "cluster.founding" "all"
      "cluster.founded_file" ""
      "server.data_dir" "/var/lib/quorate"
      "server.bind" "0.0.0.0"
      (print $peers ".bind") "0.0.0.0" -}}
{{- $defaults := dict "log.format" "json" "server.admin" "open" -}}

{{- $files := dict "tls_certificate" "{node}.crt" "tls_key" "{node}.key" "tls_trust" "ca.crt" -}}
{{- range $key, $file := $files -}}
  {{- if $.Values.tls.secret -}}
    {{- $_ := set $own (print $peers "." $key) (print "/etc/quorate-tls/" $file) -}}
  {{- end -}}
  {{- if include "quorate.clientTls" $ -}}
    {{- $_ := set $own (print "server." $key) (print "/etc/quorate-tls/" $file) -}}
  {{- end -}}
{{- end -}}
{{- if not .Values.tls.secret -}}
  {{- $_ := set $own (print $peers ".insecure") true -}}
{{- end -}}
{{- if .Values.transportChange.step -}}
  {{- $new := print "transport_change." (include "quorate.newTransport" .) -}}
  {{- $_ := set $own "transport_change.step" (int .Values.transportChange.step) -}}
  {{- $_ := set $own "transport_change.to" (include "quorate.newTransport" .) -}}
  {{- $_ := set $own (print $new ".bind") "0.0.0.0" -}}
  {{- if .Values.transportChange.tlsSecret -}}
    {{- range $key, $file := $files -}}
      {{- $_ := set $own (print $new "." $key) (print "/etc/quorate-new-tls/" $file) -}}
    {{- end -}}
  {{- else -}}
    {{- $_ := set $own (print $new ".insecure") true -}}
  {{- end -}}
{{- end -}}
{{- if include "quorate.clientTls" . -}}
  {{- /* The command reads this too, in Jobs that do not get the nodes' keys. */ -}}
  {{- $_ := set $own "server.tls_trust" "/etc/quorate/tls/ca.crt" -}}
  {{- $_ := set $own "http.tls" true -}}
  {{- $_ := set $own "server.tls_clients" "optional" -}}
{{- end -}}
{{- if .Values.users.secret -}}
  {{- $_ := set $own "server.users" "/etc/quorate/users" -}}
{{- else -}}
  {{- $_ := set $own "server.insecure" true -}}
{{- end -}}

{{- with .Values.backup -}}
  {{- if or .claim .s3.url -}}
    {{- $backup := dict
          "recipients" (join "," .recipients)
          "interval" .interval
          "keep" .keep
          "folder" (.claim | empty | ternary "" "/mnt/backups")
          "url" .s3.url
          "s3_endpoint" .s3.endpoint
          "s3_region" .s3.region
          "s3_credentials" .s3.role
          "s3_access_key_id_file" (.s3.secret | empty | ternary "" "/etc/quorate-s3/access-key-id")
          "s3_secret_key_file" (.s3.secret | empty | ternary "" "/etc/quorate-s3/secret-access-key")
          "s3_ca_file" (.s3.caSecret | empty | ternary "" "/etc/quorate-s3/ca.crt") -}}
    {{- range $key, $value := $backup -}}
      {{- if $value }}{{ $_ := set $own (print "backup." $key) $value }}{{ end -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- $reserved := "^(cluster|deployment)\\.|listen$|\\.tls_(certificate|key|trust)$|^server\\.(users|zone|admin)$|^http\\.tls$|^backup\\.(folder|url)$|^consensus\\.(storage|storage_type|transport_type)$|^database\\.|^transport_change\\.(step|to|port_offset)$" -}}
{{- range $key, $_ := $given -}}
  {{- if or (hasKey $own $key) (regexMatch $reserved $key) -}}
    {{- fail (printf "settings has %s, which the chart decides: remove it, and see values.yaml for the value that sets it" $key) -}}
  {{- end -}}
  {{- if not (regexMatch "^[a-z0-9_-]+(\\.[a-z0-9_-]+)+$" $key) -}}
    {{- fail (printf "settings has %q, which is no setting: write it as TABLE.KEY, such as log.level" $key) -}}
  {{- end -}}
{{- end -}}

{{- $tables := dict -}}
{{- range $key, $value := mergeOverwrite $defaults $given $own -}}
  {{- $table := regexReplaceAll "\\.[^.]+$" $key "" -}}
  {{- $line := printf "%s = %s\n" (trimPrefix (print $table ".") $key) (toJson $value) -}}
  {{- $_ := set $tables $table (print (get $tables $table) $line) -}}
{{- end -}}
{{- range $table, $lines := $tables }}
[{{ $table }}]
{{ $lines }}
{{- end -}}
{{- end -}}

{{- define "quorate.members" -}}
{{- range $i, $node := include "quorate.nodes" . | fromJsonArray }}
[[cluster.members]]
id = {{ .id }}
role = "{{ .role }}"
address = "{{ .host }}:7001"
client_address = "{{ .host }}:50051"
http_address = "{{ .host }}:9400"
{{- $ports := include "quorate.clientPorts" $ | fromYaml }}
{{- range $protocol, $key := dict "redis" "resp" "etcd" "etcd" "thrift" "thrift" }}
{{- with get $ports $protocol }}
{{ $key }}_address = "{{ $node.host }}:{{ . }}"
{{- end }}
{{- end }}
{{- with $.Values.zones }}
zone = {{ index . $i | toJson }}
{{- end }}
{{ end -}}
{{- end -}}

{{- define "quorate.config" -}}
{{- print (include "quorate.settings" .) (include "quorate.members" .) | trim -}}
{{- end -}}
