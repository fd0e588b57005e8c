{{- include "quorate.refuseMistakes" . -}}
{{- $name := include "quorate.name" . -}}
{{- $scheme := include "quorate.clientTls" . | empty | ternary "HTTP" "HTTPS" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ int .Values.replicas }}
  # No node is ready before a majority runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "quorate.nodeLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "quorate.nodeLabels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: quorate
        # Without the members, so that scaling restarts no pod.
        checksum/config: {{ print (include "quorate.settings" .) (.Files.Get "files/node.sh") | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "quorate.pod" . | nindent 6 }}
      serviceAccountName: {{ .Values.serviceAccount.name | default $name | quote }}
      terminationGracePeriodSeconds: 60
      # A node that hangs kills itself, which a container's PID 1 cannot do.
      shareProcessNamespace: true
      {{- if ne .Values.spread.machines "none" }}
      {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "quorate.nodeLabels" . | fromYaml)) }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.spread.machines "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            {{- list $term | toYaml | nindent 12 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- list (dict "weight" 100 "podAffinityTerm" $term) | toYaml | nindent 12 }}
          {{- end }}
      {{- end }}
      {{- if ne .Values.spread.zones "none" }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ eq .Values.spread.zones "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector:
            matchLabels: {{- include "quorate.nodeLabels" . | nindent 14 }}
      {{- end }}
      {{- with .Values.restore }}
      {{- if or .from .upload }}
      initContainers:
        - name: restore
          command:
            - /bin/sh
            - /etc/quorate/node.sh
            - restore
            {{- if .from }}
            - {{ print "--of=" .from | quote }}
            - {{ print "--at=" (kindIs "string" .at | ternary .at (int64 .at)) | quote }}
            - --identity=/etc/quorate-key/backup.key
            {{- range .without }}
            - {{ print "--without=" . | quote }}
            {{- end }}
            {{- end }}
          {{- include "quorate.nodeContainer" $ | nindent 10 }}
            {{- if .from }}
            - {name: key, mountPath: /etc/quorate-key, readOnly: true}
            {{- end }}
      {{- end }}
      {{- end }}
      containers:
        - name: quorate
          command: [/bin/sh, /etc/quorate/node.sh, serve]
          {{- include "quorate.nodeContainer" . | nindent 10 }}
          ports:
            - {name: peers, containerPort: 7001}
            - {name: http, containerPort: 9400}
            {{- range $portName, $port := include "quorate.clientPorts" . | fromYaml }}
            - {name: {{ $portName }}, containerPort: {{ $port }}}
            {{- end }}
          # A replaced node fetches the whole state before it opens its ports.
          startupProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: {path: /health/live, port: http, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # With full disks, clients must still reach the nodes to read and delete.
          readinessProbe:
            httpGet: {path: "/health/ready?writes=false", port: http, scheme: {{ $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 5
            # A pause between two restarts; Kubernetes may ignore minReadySeconds with Parallel.
            successThreshold: 2
      volumes:
        {{- include "quorate.volumes" . | nindent 8 }}
        {{- with .Values.tls.secret }}
        - name: tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.transportChange.tlsSecret }}
        - name: new-tls
          secret: {secretName: {{ quote . }}, defaultMode: 0440}
        {{- end }}
        {{- if or .Values.backup.s3.secret .Values.backup.s3.caSecret }}
        - name: s3
          projected:
            defaultMode: 0440
            sources:
              {{- range $key, $secret := dict "access-key-id" .Values.backup.s3.secret "secret-access-key" .Values.backup.s3.secret "ca.crt" .Values.backup.s3.caSecret }}
              {{- if $secret }}
              - secret:
                  name: {{ quote $secret }}
                  items:
                    - {key: {{ $key }}, path: {{ $key }}}
              {{- end }}
              {{- end }}
        {{- end }}
        {{- with .Values.backup.claim }}
        - name: backups
          persistentVolumeClaim: {claimName: {{ quote . }}}
        {{- end }}
        {{- with .Values.restore.keySecret }}
        # Optional, so that the key can be deleted after the restore.
        - name: key
          secret: {secretName: {{ quote . }}, defaultMode: 0440, optional: true}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ quote .Values.persistence.size }}
{{- if not .Values.serviceAccount.name }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- if .Values.disruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  namespace: {{ quote .Release.Namespace }}
  labels: {{- include "quorate.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "quorate.nodeLabels" . | nindent 6 }}
{{- end }}
