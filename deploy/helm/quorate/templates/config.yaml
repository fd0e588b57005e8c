apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.name" . }}-config
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
data:
  quorate.toml: |
    {{- include "quorate.config" . | nindent 4 }}
  cluster: {{ include "quorate.cluster" . | quote }}
  nodes: |
    {{- include "quorate.nodeLines" . | nindent 4 }}
  {{- /* Step 3 of a change to a transport without TLS drops tls.secret on purpose. */}}
  {{- $endsTls := and (eq (int .Values.transportChange.step) 2) (not .Values.transportChange.tlsSecret) }}
  protection: {{ include "quorate.protection" . | trimPrefix (ternary "tls.secret " "" $endsTls) | quote }}
  ports: {{ include "quorate.peerPorts" . | quote }}
  removed: {{ include "quorate.removed" . | quote }}
  node.sh: |
    {{- .Files.Get "files/node.sh" | trim | nindent 4 }}
