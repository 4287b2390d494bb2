# Three replicas of one node, on your PostgreSQL and an HSM that all of them reach. See docs/operators/replicas.md.
# Replace the values in capitals. First create:
#   the secret custodian-credentials   with the keys custodian-pin and postgres-password
#   the secret custodian-tls           of the type kubernetes.io/tls
#   the ConfigMap custodian-trust      with postgres-ca.pem, custodians.json and log-keys.json
# The last two files need this node's keys. So leave the line "witness" out while you run "init", "card" and "log keys".
apiVersion: v1
kind: ConfigMap
metadata: { name: custodian }
data:
  node.json: |
    {
      "node_id": "NODE-1.EXAMPLE",
      "sets": ["SET"],
      "listen": "0.0.0.0:8443",
      "data": "/var/lib/custodian/data",
      "database": {
        "postgres": {
          "hosts": ["POSTGRES-1", "POSTGRES-2", "POSTGRES-3"],
          "database": "custodian",
          "user": "custodian",
          "ca_file": "/run/custodian/trust/postgres-ca.pem"
        }
      },
      "tls": { "certificate": "/run/custodian/tls/tls.crt", "key": "/run/custodian/tls/tls.key" },
      "hsm": { "module": "/MODULE.so", "token": "custodian" },
      "issuers": [ { "issuer": "https://LOGIN.EXAMPLE", "client_ids": [ "CLIENT-ID" ] } ],
      "witness": { "set_files": ["/run/custodian/trust/custodians.json"], "keys": "/run/custodian/trust/log-keys.json" },
      "metrics": { "listen": "0.0.0.0:9464" }
    }
---
apiVersion: v1
kind: Service
metadata: { name: custodian }
spec:
  selector: { app: custodian }
  ports: [{ name: grpc, port: 8443 }]
  # For users outside the cluster, add "type: LoadBalancer" and "externalTrafficPolicy: Local". Without the latter, all users have the
  # address of the cluster's machines, and one of them can use up the limits of all.
---
# Metrics need no token, so only the namespace of Prometheus reaches them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: custodian }
spec:
  podSelector: { matchLabels: { app: custodian } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8443 }]
    - ports: [{ port: 9464 }]
      from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: MONITORING } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: custodian }
spec:
  selector: { matchLabels: { app: custodian } }
  maxUnavailable: 1
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: custodian }
spec:
  replicas: 3
  selector: { matchLabels: { app: custodian } }
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  # A new replica has this long to hear from its witnesses before an old one stops.
  minReadySeconds: 30
  template:
    metadata: { labels: { app: custodian } }
    spec:
      automountServiceAccountToken: false
      # When a replica stops, it first finishes the accepted calls.
      terminationGracePeriodSeconds: 65
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          # A machine that is down or drained does not count.
          nodeTaintsPolicy: Honor
          labelSelector: { matchLabels: { app: custodian } }
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: custodian } }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: custodian
          image: REGISTRY/custodian:2.0.0
          env:
            - { name: CREDENTIALS_DIRECTORY, value: /run/custodian/credentials }
          ports: [{ containerPort: 8443 }, { containerPort: 9464 }]
          resources: { requests: { cpu: 500m, memory: 512Mi }, limits: { memory: 2Gi } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          startupProbe: { httpGet: { path: /livez, port: 8443, scheme: HTTPS }, periodSeconds: 5, failureThreshold: 60 }
          # Checks only that the port opens. A restart helps neither at the limit of connections, nor while the database is away.
          livenessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          # Not /readyz: nodes that witness one another must reach one another before they are ready.
          readinessProbe: { httpGet: { path: /livez, port: 8443, scheme: HTTPS }, periodSeconds: 5, timeoutSeconds: 5 }
          # The Service needs a moment until it sends no more connections.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          volumeMounts:
            - { name: configuration, mountPath: /etc/custodian }
            - { name: credentials, mountPath: /run/custodian/credentials }
            - { name: tls, mountPath: /run/custodian/tls }
            - { name: trust, mountPath: /run/custodian/trust }
            - { name: data, mountPath: /var/lib/custodian }
            - { name: temporary, mountPath: /tmp }
      volumes:
        - { name: configuration, configMap: { name: custodian } }
        - { name: credentials, secret: { secretName: custodian-credentials, defaultMode: 0440 } }
        - { name: tls, secret: { secretName: custodian-tls, defaultMode: 0440 } }
        - { name: trust, configMap: { name: custodian-trust } }
        # It has nothing of any user.
        - { name: data, emptyDir: {} }
        - { name: temporary, emptyDir: {} }
