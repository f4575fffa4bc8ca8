# Two hosts that share a database server. Create their secret first:
#   kubectl create secret generic counter \
#     --from-literal=DATABASE_URL=postgresql://... --from-literal=ADMIN_TOKEN=...
apiVersion: v1
kind: ConfigMap
metadata:
  name: counter
data:
  moontide.conf.lua: |
    return {
      admin = { listen = "0.0.0.0:7780", token = env "ADMIN_TOKEN" },
      log = { format = "json" },
    }
  totals.lua: |
    local moontide = require "moontide"

    return moontide.projection "totals" {
      on = { Added = function(state, event) state.total = (state.total or 0) + event.payload.by end },
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: counter
spec:
  replicas: 2
  selector:
    matchLabels: { app: counter }
  template:
    metadata:
      labels: { app: counter }
    spec:
      terminationGracePeriodSeconds: 30 # longer than stop_timeout
      automountServiceAccountToken: false
      containers:
        - name: moontide
          image: moontide # replace with the image in your registry
          args: [run]
          envFrom:
            - secretRef: { name: counter }
          ports:
            - { name: http, containerPort: 7780 }
          resources:
            requests: { cpu: 250m, memory: 256Mi }
            limits: { cpu: "2", memory: 1Gi } # two workers
          startupProbe: # the first start may upgrade the tables
            httpGet: { path: /livez, port: http }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /livez, port: http }
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            timeoutSeconds: 5
          securityContext:
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: app, mountPath: /app } # a subPath would get no updates
      volumes:
        - name: app
          configMap:
            name: counter
            items:
              - { key: moontide.conf.lua, path: moontide.conf.lua }
              - { key: totals.lua, path: handlers/totals.lua }
---
apiVersion: v1
kind: Service
metadata:
  name: counter
spec:
  selector: { app: counter }
  ports:
    - { name: http, port: 7780, targetPort: http }
