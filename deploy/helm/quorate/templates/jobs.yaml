{{- $name := include "quorate.name" . -}}
{{- $context := dict "Values" .Values "Release" .Release "Chart" .Chart "Files" .Files -}}
{{- range $step, $hook := dict "check" "pre-upgrade,pre-rollback" "await" "post-install,post-upgrade" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ $step }}
  namespace: {{ quote $.Release.Namespace }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
  annotations:
    helm.sh/hook: {{ $hook }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec: {{- include "quorate.job" (set $context "step" $step) | nindent 2 }}
{{- end }}
{{- $join := include "quorate.job" (set $context "step" "join") }}
---
# No hook: with --wait, Helm runs those only once all pods are ready, and a new pod is ready only
# once it has joined. A Job cannot change, so each revision has its own.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-join-{{ print .Release.Revision $join | sha256sum | trunc 8 }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations:
    # Argo CD renders each sync as revision 1, so it must create the Job again.
    argocd.argoproj.io/sync-options: Force=true,Replace=true
spec: {{- $join | nindent 2 }}
---
# Created once the cluster runs, and kept by helm uninstall. While it names the cluster, nodes
# without data do not found it again.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-founded
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation
data:
  founded: {{ include "quorate.cluster" . | quote }}
