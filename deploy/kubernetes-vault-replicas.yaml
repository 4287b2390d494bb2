# Three replicas of one vault, on your PostgreSQL and S3. See docs/operators/replicas.md.
# Prefer a cluster without a node, so that one break-in reaches only one server.
# Replace the values in capitals. First create:
#   the secret custodian-vault-credentials   with the keys postgres-password, s3-secret-key and log-key
#   the secret custodian-vault-tls           of the type kubernetes.io/tls
#   the ConfigMap custodian-vault-trust      with postgres-ca.pem
# Back up PostgreSQL and S3 with their own tools. The setting "backup" takes effect only if you move the vault to SQLite, which also needs
# a persistent volume and a container that makes backups: see docs/operators/appendix/containers.md#back-up-a-vault-on-sqlite.
apiVersion: v1
kind: ConfigMap
metadata: { name: custodian-vault }
data:
  vault.json: |
    {
      "vault_id": "VAULT.EXAMPLE",
      "listen": "0.0.0.0:8444",
      "data": "/var/lib/custodian-vault/data",
      "database": {
        "postgres": {
          "hosts": ["POSTGRES-1", "POSTGRES-2", "POSTGRES-3"],
          "database": "custodian",
          "user": "custodian",
          "ca_file": "/run/custodian-vault/trust/postgres-ca.pem"
        }
      },
      "contents": {
        "s3": { "endpoint": "https://S3.EXAMPLE", "region": "REGION", "bucket": "BUCKET", "access_key_id": "ACCESS-KEY-ID" }
      },
      "tls": { "certificate": "/run/custodian-vault/tls/tls.crt", "key": "/run/custodian-vault/tls/tls.key" },
      "issuers": [ { "issuer": "https://LOGIN.EXAMPLE", "client_ids": [ "CLIENT-ID" ] } ],
      "backup": { "max_age_days": 2 },
      "metrics": { "listen": "0.0.0.0:9465" }
    }
---
apiVersion: v1
kind: Service
metadata: { name: custodian-vault }
spec:
  selector: { app: custodian-vault }
  ports: [{ name: grpc, port: 8444 }]
  # For users outside the cluster, add "type: LoadBalancer" and "externalTrafficPolicy: Local". Without the latter, all users have the
  # address of the cluster's machines, and one of them can use up the limits of all.
---
# Metrics need no token, so only the namespace of Prometheus reaches them.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: custodian-vault }
spec:
  podSelector: { matchLabels: { app: custodian-vault } }
  policyTypes: [Ingress]
  ingress:
    - ports: [{ port: 8444 }]
    - ports: [{ port: 9465 }]
      from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: MONITORING } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: custodian-vault }
spec:
  selector: { matchLabels: { app: custodian-vault } }
  maxUnavailable: 1
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: custodian-vault }
spec:
  replicas: 3
  selector: { matchLabels: { app: custodian-vault } }
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } }
  # A new replica has this long to hear from its witnesses before an old one stops.
  minReadySeconds: 30
  template:
    metadata: { labels: { app: custodian-vault } }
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
          labelSelector: { matchLabels: { app: custodian-vault } }
          matchLabelKeys: [pod-template-hash]
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: custodian-vault } }
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: custodian-vault
          image: REGISTRY/custodian-vault:2.0.0
          env:
            - { name: CREDENTIALS_DIRECTORY, value: /run/custodian-vault/credentials }
          ports: [{ containerPort: 8444 }, { containerPort: 9465 }]
          resources: { requests: { cpu: 500m, memory: 512Mi, ephemeral-storage: 10Gi }, limits: { memory: 2Gi } }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          startupProbe: { httpGet: { path: /livez, port: 8444, scheme: HTTPS }, periodSeconds: 5, failureThreshold: 60 }
          # Checks only that the port opens. A restart helps neither at the limit of connections, nor while the database is away.
          livenessProbe: { tcpSocket: { port: 8444 }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          # Not /readyz: a vault that is not ready still answers most calls, and often all replicas are not ready at once.
          readinessProbe: { httpGet: { path: /livez, port: 8444, scheme: HTTPS }, periodSeconds: 5, timeoutSeconds: 5 }
          # The Service needs a moment until it sends no more connections.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          volumeMounts:
            - { name: configuration, mountPath: /etc/custodian-vault }
            - { name: credentials, mountPath: /run/custodian-vault/credentials }
            - { name: tls, mountPath: /run/custodian-vault/tls }
            - { name: trust, mountPath: /run/custodian-vault/trust }
            - { name: data, mountPath: /var/lib/custodian-vault }
            - { name: temporary, mountPath: /tmp }
      volumes:
        - { name: configuration, configMap: { name: custodian-vault } }
        - { name: credentials, secret: { secretName: custodian-vault-credentials, defaultMode: 0440 } }
        - { name: tls, secret: { secretName: custodian-vault-tls, defaultMode: 0440 } }
        - { name: trust, configMap: { name: custodian-vault-trust } }
        # It has only uploads that have not finished. Devices send them again.
        - { name: data, emptyDir: {} }
        - { name: temporary, emptyDir: {} }
