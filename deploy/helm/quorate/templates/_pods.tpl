{{/* What the pods of nodes and Jobs have in common. */}}
{{- define "quorate.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key := list "priorityClassName" "nodeSelector" "tolerations" }}
{{- with get $.Values $key }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "quorate.container" -}}
image: {{ include "quorate.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
{{- end -}}

{{/*
/etc/quorate is laid out as the folder of 'quorate init', so the command finds the nodes, their
authority and a token there. Before the first installation, neither ConfigMap exists.
*/}}
{{- define "quorate.volumes" -}}
- name: tmp
  emptyDir: {}
- name: config
  projected:
    defaultMode: 0440
    sources:
      - configMap:
          name: {{ include "quorate.name" . }}-config
          optional: {{ .isCheck | default false }}
      - configMap:
          name: {{ include "quorate.name" . }}-founded
          optional: true
      {{- if include "quorate.clientTls" . }}
      - secret:
          name: {{ quote .Values.tls.secret }}
          items:
            - {key: ca.crt, path: tls/ca.crt}
      {{- end }}
      {{- with .Values.users.secret }}
      - secret:
          name: {{ quote . }}
          items:
            - {key: users, path: users}
            - {key: admin.token, path: tokens/admin.token}
      {{- end }}
{{- end -}}

{{/* The container of a node, and the one that restores it. Its mounts come last. */}}
{{- define "quorate.nodeContainer" -}}
{{ include "quorate.container" . }}
resources: {{- toYaml .Values.resources | nindent 2 }}
env:
  - name: POD
    valueFrom:
      fieldRef: {fieldPath: metadata.name}
  - name: QUORATE_DIR
    value: /etc/quorate
  - name: POD_PORTS
    value: {{ include "quorate.peerPorts" . | quote }}
  - name: POD_SETTINGS
    value: {{ include "quorate.settings" . | replace "$" "$$" | quote }}
  {{- if not .Values.zones }}
  - name: QUORATE_SERVER_ZONE
    valueFrom:
      fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
  {{- end }}
  {{- with .Values.env }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/quorate}
  - {name: tmp, mountPath: /tmp}
  - {name: config, mountPath: /etc/quorate, readOnly: true}
  {{- if .Values.tls.secret }}
  - {name: tls, mountPath: /etc/quorate-tls, readOnly: true}
  {{- end }}
  {{- if .Values.transportChange.tlsSecret }}
  - {name: new-tls, mountPath: /etc/quorate-new-tls, readOnly: true}
  {{- end }}
  {{- if or .Values.backup.s3.secret .Values.backup.s3.caSecret }}
  - {name: s3, mountPath: /etc/quorate-s3, readOnly: true}
  {{- end }}
  {{- if .Values.backup.claim }}
  - {name: backups, mountPath: /mnt/backups}
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}

{{/* The spec of a Job that runs members.sh with the argument "step". */}}
{{- define "quorate.job" -}}
backoffLimit: {{ eq .step "join" | ternary 2 0 }}
{{- if eq .step "check" }}
activeDeadlineSeconds: {{ int .Values.jobs.timeoutSeconds }}
{{- end }}
template:
  metadata:
    labels:
      {{- include "quorate.releaseLabels" . | nindent 6 }}
      app.kubernetes.io/component: {{ .step }}
  spec:
    restartPolicy: Never
    {{- include "quorate.pod" . | nindent 4 }}
    containers:
      - name: {{ .step }}
        {{- include "quorate.container" . | nindent 8 }}
        resources: {{- toYaml .Values.jobs.resources | nindent 10 }}
        command:
          - /bin/sh
          - -c
          {{- /* Kubernetes expands $(NAME) in a command, and turns $$ into $. */}}
          - |
            {{- .Files.Get "files/members.sh" | trim | replace "$(" "$$(" | nindent 12 }}
          - members.sh
          - {{ .step }}
        env:
          - {name: QUORATE_DIR, value: /etc/quorate}
          - {name: CLUSTER, value: {{ include "quorate.cluster" . | quote }}}
          - {name: NODES, value: {{ include "quorate.nodeLines" . | quote }}}
          - {name: REMOVED, value: {{ include "quorate.removed" . | quote }}}
          - {name: PROTECTION, value: {{ include "quorate.protection" . | quote }}}
          - {name: PORTS, value: {{ include "quorate.peerPorts" . | quote }}}
          - {name: TIMEOUT, value: {{ int .Values.jobs.timeoutSeconds | quote }}}
          {{- /* A config may depend on the nodes' own variables and plugins, which a Job lacks. */}}
          {{- if and (eq .step "check") (not .Values.env) }}
          - {name: POD, value: {{ print (include "quorate.name" .) "-0" | quote }}}
          - {name: CONFIG, value: {{ include "quorate.config" . | replace "$" "$$" | quote }}}
          {{- end }}
        volumeMounts:
          - {name: tmp, mountPath: /tmp}
          - {name: config, mountPath: /etc/quorate, readOnly: true}
    volumes:
      {{- include "quorate.volumes" (set . "isCheck" (eq .step "check")) | nindent 6 }}
{{- end -}}
