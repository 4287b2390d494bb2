version: 2

# One pull request a week for each kind, and one for each new major version.
# A new version waits a week: a bad one is often withdrawn by then.
updates:
  - package-ecosystem: nuget
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    groups:
      nuget: { update-types: [minor, patch] }
  - package-ecosystem: npm
    directories:
      - /client-sdk/web
      - /deploy/components
      - /tests/providers/glewlwyd
      - /tests/stages/kubernetes
      - /tests/providers/oidc-provider
      - /tests/stages/web-runtimes
      - /tests/providers/webhook-receiver
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    groups:
      npm: { update-types: [minor, patch] }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
