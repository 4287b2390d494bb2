import { Eye, EyeOff } from "lucide-react";
import { type ReactNode, useState } from "react";
import { FieldError, Input, Label, Text, TextArea, TextField, type TextFieldProps } from "react-aria-components";
import { useTexts } from "../page/language.js";
import { useNameOfSecret } from "../page/password-manager.js";
import { IconButton } from "./button.js";

interface FieldProps extends Omit<TextFieldProps, "className" | "children"> {
  readonly label: string;
  readonly hint?: ReactNode;
  /** What is wrong with the value. */
  readonly mistake?: string;
}

export function Field({ rows, ...props }: FieldProps & { /** For a text of several lines. */ rows?: number }): ReactNode {
  // A browser's spell checker may send the text to its maker.
  return (
    <Labelled spellCheck="false" autoComplete="off" {...props}>
      {rows ? <TextArea className="input" rows={rows} /> : <Input className="input" />}
    </Labelled>
  );
}

/** A field for the secret, after its form's {@link NameOfSecret}. Nothing corrects or capitalises what the person types. */
export function SecretField({ isNew = false, ...props }: FieldProps & { isNew?: boolean }): ReactNode {
  const t = useTexts().secretField;
  const [isShown, setIsShown] = useState(false);
  return (
    <Labelled
      type={isShown ? "text" : "password"}
      autoComplete={isNew ? "new-password" : "current-password"}
      autoCorrect="off"
      spellCheck="false"
      {...props}
    >
      <div className="with-button">
        <Input className="input" autoCapitalize="none" />
        <IconButton icon={isShown ? EyeOff : Eye} label={isShown ? t.hide : t.show} onPress={() => setIsShown(!isShown)} />
      </div>
    </Labelled>
  );
}

/**
 * Gives password managers the name for a form's secret. Without a name, Bitwarden offers to overwrite the login's password.
 * It reads only a field that has a `type`, is not read-only, and has had input. So this field reports input with every use of its form.
 */
export function NameOfSecret({ isFormer = false }: { isFormer?: boolean }): ReactNode {
  const name = useNameOfSecret() + (isFormer ? " (former)" : "");
  return <input ref={reportWithForm} hidden type="text" name="username" autoComplete="username" value={name} onChange={() => undefined} />;
}

/** The listeners go with the form, which lives as long as its field. */
function reportWithForm(field: HTMLInputElement | null): void {
  const report = (): void => void field?.dispatchEvent(new Event("input"));
  field?.form?.addEventListener("input", report);
  field?.form?.addEventListener("submit", report, { capture: true });
}

function Labelled({ label, hint, mistake, children, ...props }: FieldProps & { children: ReactNode }): ReactNode {
  return (
    <TextField className="field" validationBehavior="aria" isInvalid={mistake !== undefined} {...props}>
      <Label>{label}</Label>
      {children}
      <div role="alert" hidden={mistake === undefined}>
        <FieldError className="mistake">{mistake}</FieldError>
      </div>
      {hint && (
        <Text slot="description" className="hint">
          {hint}
        </Text>
      )}
    </TextField>
  );
}

export function Checkbox(props: { isChecked: boolean; onChange: (isChecked: boolean) => void; children: ReactNode }): ReactNode {
  return (
    <label className="choice">
      <input type="checkbox" checked={props.isChecked} onChange={(event) => props.onChange(event.target.checked)} />
      <span>{props.children}</span>
    </label>
  );
}

/** A form that the browser never sends. */
export function Form({ onSubmit, onChange, children }: { onSubmit: () => void; onChange?: () => void; children: ReactNode }): ReactNode {
  return (
    <form
      className="stack"
      noValidate
      onChange={onChange}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
    </form>
  );
}
